/** The words for an event of a member. Pure. */

/** What happened to a member, in words. */
const KINDS = {
  joined: "joined",
  suspected: "is suspected",
  refuted: "refuted the suspicion",
  failed: "failed",
  damped: "is treated as failed until it is stable",
  leaving: "is leaving",
  left: "left",
  reaped: "was forgotten",
  name_conflict: "shares its name with another",
  name_lost: "lost the vote about its name",
};

/** What has changed about a member, in words. */
const CHANGES = {
  restarted: "is back after a restart",
  restarting: "has stopped and will be back",
  staying: "is not leaving after all",
  address: "changed its address",
  tags: "changed its tags",
  serving: "is ready for work",
  not_serving: "takes no new work",
};

/** What happened to the member, leaving out what follows from the rest: a member that fails or restarts takes no work. */
export function happened({ kind, changes }) {
  const restart = changes.includes("restarted") || changes.includes("restarting");
  const implied = restart && ["joined", "leaving"].includes(kind);
  const first = kind === "updated" || implied ? [] : [KINDS[kind] ?? kind];
  const ofWork = !restart && ["updated", "refuted"].includes(kind);
  const rest = changes.filter((change) => ofWork || !change.endsWith("serving"));
  return [...first, ...rest.map((change) => CHANGES[change])].join(" and ");
}
