# shellcheck shell=sh disable=SC2154,SC3013 # who reads this file sets those variables; each sh has -nt
# Starts the JVM with what Hearsay needs. The checkout's ./hearsay and the installed one read this file; each sets
#
#   _hs_jar         the program
#   _hs_archives    the folder for archives of loaded classes; used where it can be read, filled where it can be written
#   _hs_called      how people call it, for texts that tell them to
#
# and then calls launch with the arguments.
#
# Every variable begins with _hs_. Setting one that the caller exports would change it for handlers, checks and lock's command.

fail() {
    printf 'hearsay: %s\n' "$*" >&2
    exit 1
}

# Sets java, and which one that is, as it says itself in a file: version, as 25, and release, the build; empty if it does not.
find_java() {
    if [ -x "${_hs_jar%/*}/runtime/bin/java" ]; then
        _hs_java=${_hs_jar%/*}/runtime/bin/java
    elif [ -n "${JAVA_HOME:-}" ]; then
        _hs_java=$JAVA_HOME/bin/java
        [ -x "$_hs_java" ] || fail "JAVA_HOME is $JAVA_HOME, but there is no $_hs_java"
    else
        _hs_java=$(command -v java) || fail "no java found. Install one, 25 or newer, or set JAVA_HOME"
    fi
    _hs_java_home=$_hs_java
    # Following links takes a process of its own.
    if [ -L "$_hs_java" ] || [ ! -r "${_hs_java%/bin/java}/release" ]; then
        _hs_java_home=$(readlink -f "$_hs_java" 2>/dev/null) || _hs_java_home=$_hs_java
    fi
    _hs_java_home=${_hs_java_home%/bin/java}
    _hs_release=
    _hs_version=
    [ -r "$_hs_java_home/release" ] || return 0
    while IFS='=' read -r _hs_key _hs_value; do
        _hs_value=${_hs_value#\"}
        case $_hs_key in
            JAVA_VERSION) _hs_version=${_hs_value%\"} ;;
            JAVA_RUNTIME_VERSION) _hs_release=${_hs_value%\"} ;;
        esac
    done <"$_hs_java_home/release"
    _hs_version=${_hs_version#1.}
    _hs_version=${_hs_version%%[!0-9]*}
    [ "${_hs_version:-25}" -ge 25 ] || fail "$_hs_java is version $_hs_version; Hearsay needs 25 or newer (set JAVA_HOME)"
}

# An archive of loaded classes saves much of a short command's time. It belongs to one build of Java and one jar; without
# it all works, slower. The first run lists the classes, the second archives them.
make_archive() {
    _hs_new=$_hs_archives/.new.$$
    # The warm-up runs a cluster of its own, which the user's secrets do not fit.
    if env -u HEARSAY_ENCRYPT -u HEARSAY_TOKEN_FILE -u SERF_RPC_AUTH "$_hs_java" -Xshare:off -XX:DumpLoadedClassList="$_hs_new.classes" -XX:+UseSerialGC -jar "$_hs_jar" "warm-up$_hs_kind" &&
        dump_archive "$_hs_archive"; then
        # An agent uses most of the classes, so it gains if they are linked ahead of time. A short command loses.
        # -XX:AOTCache links them too, but up to Java 25.0.3 it runs the old code after the jar has changed.
        if [ -z "$_hs_kind" ] && may_link; then dump_archive "$_hs_linked" -XX:+AOTClassLinking; fi
    elif [ ! -s "$_hs_archive" ]; then
        # Not again at each start.
        : >"$_hs_archive"
    fi
    rm -f "$_hs_new" "$_hs_new.classes"
} >/dev/null 2>&1 </dev/null

# Archives the listed classes: dump_archive FILE [OPTION]
dump_archive() {
    "$_hs_java" -Xshare:dump -XX:+UseG1GC ${2:+"$2"} -XX:SharedClassListFile="$_hs_new.classes" \
        -XX:SharedArchiveFile="$_hs_new" -jar "$_hs_jar" || return
    # Those of earlier builds of this Java.
    rm -f "${1%@*}@"*
    mv -f "$_hs_new" "$1"
}

# Whether an archive of linked classes fits. Java refuses it with many options, such as --add-opens, and then uses none.
# It does not even start if -Xms or -Xmn leave the old generation too small for the archive's objects.
may_link() {
    for _hs_option in $_hs_user_options; do
        case $_hs_option in -Xmx* | -XX:MaxRAMPercentage=*) ;; *) return 1 ;; esac
    done
}

# Whether the kernel gives huge pages to those who ask. Java warns if it asks in vain.
has_huge_pages() {
    read -r _hs_modes </sys/kernel/mm/transparent_hugepage/enabled && [ "${_hs_modes#*\[madvise]}" != "$_hs_modes" ]
} 2>/dev/null

# Runs the program with the options that suit the command.
launch() {
    # HUP reloads an agent, so it must not end one that is starting. No file has been read yet.
    [ "${1:-}" != agent ] || trap '' HUP
    find_java
    # A project's members have an archive of their own: every agent would hold their classes in memory.
    case ${1:-} in mcp | tasks) _hs_kind=-mcp ;; *) _hs_kind= ;; esac
    _hs_archive=$_hs_archives/java$_hs_version$_hs_kind@$_hs_release.jsa
    _hs_linked=$_hs_archives/java$_hs_version-agent@$_hs_release.jsa
    _hs_user_options="${HEARSAY_OPTS:-} ${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-} ${_JAVA_OPTIONS:-}"
    # An agent starts at once, in any case.
    if [ ! "$_hs_archive" -nt "$_hs_jar" ] && [ "${1:-}" != agent ] && mkdir -p "$_hs_archives" 2>/dev/null && [ -w "$_hs_archives" ]; then
        if [ "${1:-}" = mcp ]; then
            # An assistant gives its server only seconds to start. Of several that start at once, one makes the archive.
            (
                if command -v flock; then flock -n 9 || exit; fi
                make_archive &
            ) >/dev/null 2>&1 </dev/null 9<"$_hs_jar"
        else
            [ -t 2 ] && printf 'hearsay: preparing faster starts, once\n' >&2
            make_archive
        fi
    fi

    _hs_command=${1:-}
    _hs_log_errors=-Xlog:all=error,cds=off,aot=off:stderr
    if [ "$_hs_command" = agent ] && [ "$_hs_linked" -nt "$_hs_jar" ] && may_link; then _hs_archive=$_hs_linked; fi
    # With -jar, Java indexes the jar to read its manifest. A short command needs nothing from there.
    case "${*:-} " in
        agent\ * | sim\ * | demo\ * | lab\ * | monitor\ * | state*\ watch\ *) set -- -jar "$_hs_jar" "$@" ;;
        *) set -- -cp "$_hs_jar" dev.hearsay.agent.Main "$@" ;;
    esac
    # shellcheck disable=SC2086 # HEARSAY_OPTS holds several options
    set -- ${HEARSAY_OPTS:-} "$@"
    case $_hs_command in
        agent | mcp | tasks)
            # The heap starts small and grows with the cluster.
            _hs_collector=Serial
            set -- -XX:InitialRAMPercentage=0 -XX:NewSize=1m -XX:MarkSweepDeadRatio=0 -XX:StringTableSize=4096 "$@"
            # This ratio may not fit the user's heap or collector.
            case $_hs_user_options in
                *-Xms* | *-Xmn* | *-XX:Initial* | *-XX:*New* | *-XX:MinHeapSize* | *+Use*GC*) ;;
                *) set -- -XX:NewRatio=5 "$@" ;;
            esac
            # Code that only runs at the start is not worth compiling.
            set -- -XX:Tier3InvocationThreshold=1000 -XX:Tier3MinInvocationThreshold=500 "$@"
            # The JVM's own housekeeping runs once a minute instead of several times a second.
            set -- -XX:AsyncDeflationInterval=60000 -XX:ServiceThreadCleanupInterval=60000 "$@"
            # glibc keeps the memory that the compilers have freed until it is asked. Elsewhere Java warns of this option.
            [ -e /etc/ld.so.cache ] && set -- -XX:TrimNativeHeapInterval=30000 "$@"
            # These two must start quickly, and their standard output is not for the JVM's own messages.
            [ "$_hs_command" = agent ] || set -- -XX:TieredStopAtLevel=1 -XX:ArchiveRelocationMode=0 \
                -Xlog:disable "$_hs_log_errors" -XX:+DisplayVMOutputToStderr "$@"
            ;;
        demo)
            # It passes its options on to its agents.
            _hs_collector=Serial
            set -- -XX:TieredStopAtLevel=1 -XX:ArchiveRelocationMode=0 "$@"
            ;;
        sim)
            # A simulation of many members fills the memory, and nothing waits for its pauses.
            _hs_collector=Parallel
            # With full inlining, compiling takes as long as a run of 1,000 members.
            set -- -XX:MaxRAMPercentage=70 -XX:InlineSmallCode=500 -XX:FreqInlineSize=50 "$@"
            # By default the young generation grows to gigabytes, whose page faults cost more than the collections saved.
            set -- -XX:GCTimeRatio=9 "$@"
            # Each input touches another member's memory.
            has_huge_pages && set -- -XX:+UseTransparentHugePages "$@"
            ;;
        *)
            # What ends at once needs neither the optimizing compiler nor random addresses for its classes. G1 maps the
            # archive's objects, which other collectors copy. A list of 10,000 members fits the young generation.
            _hs_collector=G1
            set -- -XX:TieredStopAtLevel=1 -XX:ArchiveRelocationMode=0 -XX:NewSize=64m "$@"
            # Reflection generates classes for its first call, and opening a socket makes such a call.
            set -- -Djdk.reflect.useNativeAccessorOnly=true "$@"
            # The JVM answers QUIT with a thread dump, and standard output belongs to lock's command.
            [ "$_hs_command" = lock ] && set -- -XX:+DisplayVMOutputToStderr "$@"
            # A long list spends much of its time in page faults.
            [ "$_hs_command" = members ] && has_huge_pages && set -- -XX:+UseTransparentHugePages "$@"
            ;;
    esac
    # Java refuses to start with two collectors.
    case $_hs_user_options in
        *+UseSerialGC* | *+UseParallelGC* | *+UseG1GC* | *+UseZGC* | *+UseShenandoahGC*) ;;
        *) set -- "-XX:+Use${_hs_collector}GC" "$@" ;;
    esac
    # Not every build of Java has all these options, so unknown ones are ignored. A mistake in the user's must not be:
    # with -Xinternalversion, Java checks them and starts nothing.
    if [ -n "${HEARSAY_OPTS:-}" ]; then
        # shellcheck disable=SC2086
        _hs_complaint=$("$_hs_java" -XX:+UnlockDiagnosticVMOptions $HEARSAY_OPTS -Xinternalversion 2>&1 </dev/null) ||
            fail "Java refuses HEARSAY_OPTS: $_hs_complaint"
    fi
    [ "$_hs_command" = sim ] || set -- -XX:+IgnoreUnrecognizedVMOptions -XX:+UnlockDiagnosticVMOptions "$@"
    # An archive does not fit a heap above 32 GB, or ZGC. Java then starts without it, which is no error.
    [ -s "$_hs_archive" ] && set -- -XX:SharedArchiveFile="$_hs_archive" -Xlog:disable "$_hs_log_errors" "$@"
    [ -t 1 ] && set -- -Dhearsay.terminal=true "$@"
    [ -t 2 ] && set -- -Dhearsay.terminal.err=true "$@"

    # Java reads arguments and writes output in the locale's encoding: without UTF-8, an event's payload would lose its
    # letters. Handlers, checks and lock's command get back what was there.
    set -- "$_hs_java" -XX:-UsePerfData -Xshare:auto -Dhearsay.command="$_hs_called" -Dhearsay.lc_all="${LC_ALL-}" "$@"
    export LC_ALL=C.UTF-8
    # A shell starts background jobs with SIGINT ignored, and Java then never hears it: "agent & ... kill -INT" would not leave.
    # The same goes for HUP, which nohup ignores.
    case $_hs_command in
        agent) if env --default-signal=INT true 2>/dev/null; then set -- env --default-signal=INT,HUP "$@"; else trap - HUP; fi ;;
        lab | tasks) env --default-signal=INT true 2>/dev/null && set -- env --default-signal=INT "$@" ;;
    esac
    exec "$@"
}
