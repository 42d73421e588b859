# shellcheck shell=bash
# Runs the steps of a check, and prints where its minutes went. A step NAME is the caller's function step_NAME.
# The caller defines the function usage and the array steps, and then calls begin, lanes and finish.
. .ci/programs.sh

if [ -x "$python" ]; then export HEARSAY_PYTHON=$python; fi
# On two cores, a concurrent collector takes its time from the tests.
export MAVEN_OPTS=${MAVEN_OPTS:--XX:+UseSerialGC}

refuse() { echo "$0: $*" >&2; exit 2; }
show() { echo "+ $*"; "$@"; }
is_chosen() { [[ " ${chosen[*]} " = *" $1 "* ]]; }
has_failed() { grep -qs FAILED "$logs/$1.result"; }
as_minutes() { printf '%d:%02d' $(($1 / 60)) $(($1 % 60)); }

# Builds every module from scratch. Not with -q, which would hide the warnings that fail the build.
# shellcheck disable=SC2034 # The callers use it.
fresh_build=(mvn -B -ntp -Pfull -DskipTests -Dspotless.check.skip clean package)

# Runs a command on the CPU time that real members leave. Linux shares the processors among sessions first, and each
# member of a pool has its own, so nice alone is not enough.
at_lowest_priority() {
    echo "+ $*"
    setsid sh -c '{ echo 19 >/proc/self/autogroup; } 2>/dev/null; exec nice -n 19 "$@"' sh "$@" &
    trap 'kill -- "-$!"' TERM
    wait "$!"
}

# Runs random scenarios on a copy of the jar, because the tests beside them build the jar again.
simulate() {
    local copy=target/simulator
    if [ ! -f "$logs/simulator.copied" ]; then
        mkdir -p "$copy"
        cp --parents hearsay deploy/packaging/lib/launch.sh agent/cli/target/hearsay.jar "$copy"
        touch "$logs/simulator.copied"
    fi
    mkdir -p target/findings
    at_lowest_priority "$copy/hearsay" sim fuzz "-out=$(mktemp -d target/findings/XXXXXX)" "$@"
}

# begin CHECK [STEP...]: chooses the steps, by default all.
# shellcheck disable=SC2154 # The caller sets steps.
begin() {
    local step
    check=$1 chosen=("${@:2}")
    [ $# -gt 1 ] || chosen=("${steps[@]}")
    for step in "${chosen[@]}"; do
        case $step in -h | -help | --help) usage; exit 0 ;; esac
        [[ " ${steps[*]} " = *" $step "* ]] || refuse "'$step' is none of the steps: ${steps[*]}"
    done
    # Outside the checkout, because a build deletes target.
    mkdir -p "$cache/logs"
    logs=$(mktemp -d "$cache/logs/$check-$(date +%Y%m%d-%H%M)-XXXXXX")
    echo "The logs are in $logs."
    trap finish INT TERM HUP
}

run_step() {
    local log=$logs/$1.log TIMEFORMAT='%0R %0U %0S' status result=passed elapsed user system
    echo "$(date +%T)  $1 begins"
    # The status is read afterwards, because "set -e" does not hold in a command whose status is tested.
    set +e
    { time { (set -e; "step_$1") >"$log" 2>&1; }; } 2>"$logs/$1.time"
    status=$?
    set -e
    if [ "$status" -ne 0 ]; then
        result=FAILED
        tail -n 150 "$log"
    fi
    read -r elapsed user system < <(tail -n 1 "$logs/$1.time")
    printf '%-7s %7s %7s\n' "$result" "$(as_minutes "$elapsed")" "$(as_minutes $((user + system)))" >"$logs/$1.result"
    echo "$(date +%T)  $1 $result after $(as_minutes "$elapsed")"
}

# Copies its input to the check's summary.
note() { tee -a "$logs/notes"; }

# Calls tests/run on the classes of an earlier step, and notes its total, its slowest classes and what it has skipped.
run_tests() {
    local status=0 class='in [a-z0-9.]+\.([A-Za-z0-9_$]+).*'
    # Whoever started the check may ignore INT and pass that on, but some tests send it.
    show env --default-signal tests/run --keep-going -Dspotless.check.skip \
        -Dmaven.compiler.useIncrementalCompilation=false "$@" | tee "$logs/progress" || status=$?
    cp target/tests.log "$logs/maven.log"
    {
        echo "The slowest test classes, in seconds:"
        sed -nE "s/.*Time elapsed: ([0-9]+)[0-9.]* s.* $class/  \1 \2/p" "$logs/maven.log" | sort -rn | sed -n 1,10p
        sed -nE "s/.*Skipped: ([1-9][0-9]*),.* $class/skipped: \2 (\1)/p; s/.*SKIPPED: /skipped: /p" "$logs/maven.log" | sort -u
        grep -E '^[0-9]+ passed' "$logs/progress"
    } | note
    return "$status"
}

# The steps that the landing check and the release check share.
step_lint() { show .ci/lint; }
step_format() { show mvn -B -ntp -q -Pfull spotless:check -pl '!examples/spring-orders,!tests/beside-grpc'; }
step_patches() { at_lowest_priority tests/planted/run --check; }

step_package() {
    show python3 tests/system/test_checkers.py
    show tests/system/fsync
    show tests/system/shop --restarts=3
    show tests/system/confirmed --kills=4
}

# lanes 'STEP...'...: runs the chosen steps of each argument one after the other, and the arguments side by side.
# A failed step does not stop the others.
lanes() {
    local lane step
    # Each lane is a process group, so that a signal can end all that the lane has started.
    set -m
    for lane; do
        (
            set +m
            for step in $lane; do
                if is_chosen "$step"; then run_step "$step"; fi
            done
        ) </dev/null &
    done
    set +m
    wait
}

# Prints the summary, and exits with 1 unless every chosen step has passed.
finish() {
    local group step folder result failed=()
    for group in $(jobs -pr); do kill -- "-$group" || true; done
    wait
    if [ -f "$logs/notes" ]; then echo; cat "$logs/notes"; fi
    printf '\n%-15s %-7s %7s %7s\n' step result minutes CPU
    for step in "${chosen[@]}"; do
        result=$(cat "$logs/$step.result" 2>/dev/null || echo 'NOT RUN')
        printf '%-15s %s\n' "$step" "$result"
        [[ $result = passed* ]] || failed+=("$step")
    done
    printf '%-23s %7s\n\n' 'from start to end' "$(as_minutes "$SECONDS")"
    if [ "${#failed[@]}" -gt 0 ]; then
        # Saves the histories and scenarios from the next build.
        for folder in target/{system,findings,planted}; do
            if [ -d "$folder" ]; then cp -a --parents "$folder" "$logs" || true; fi
        done
        echo "The $check check has NOT passed: ${failed[*]}. The logs are in $logs."
        exit 1
    elif [ "${chosen[*]}" = "${steps[*]}" ]; then
        echo "The $check check has passed."
    else
        echo "These steps of the $check check have passed: ${chosen[*]}"
    fi
}
