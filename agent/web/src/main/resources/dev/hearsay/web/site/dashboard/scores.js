/** Arranges a model of GET /v1/models for its page. All functions are pure. */

/** The names of the model's metrics, sorted. */
export function metricsOf(model) {
  return sorted(model.scores.map((score) => score.metric));
}

/** Each member that offers the model or has a score: {name, offer, mean}. Offer and mean are undefined if it has none. Only live judges count. */
export function membersOf(model, metric) {
  const offers = new Map(model.offers.map((offer) => [offer.member, offer]));
  const scores = byMember(model, metric);
  return sorted([...offers.keys(), ...model.scores.map((score) => score.member)]).map((name) => {
    const values = scores.get(name)?.filter((score) => score.live).map((score) => score.value) ?? [];
    return { name, offer: offers.get(name), mean: values.length === 0 ? undefined : values.reduce((sum, value) => sum + value) / values.length };
  });
}

/** Who has judged whom: {judges, members, value(judge, member)}. The value is undefined where there is no score. */
export function judgements(model, metric) {
  const scores = byMember(model, metric);
  return {
    judges: sorted([...scores.values()].flat().map((score) => score.judge)),
    members: sorted(scores.keys()),
    value: (judge, member) => scores.get(member)?.find((score) => score.judge === judge)?.value,
  };
}

/** A score with four significant digits. */
export function scoreText(value) {
  return value === undefined ? "–" : String(Number(value.toPrecision(4)));
}

function byMember(model, metric) {
  const members = new Map();
  for (const score of model.scores.filter((each) => each.metric === metric)) {
    members.set(score.member, [...(members.get(score.member) ?? []), score]);
  }
  return members;
}

function sorted(names) {
  return [...new Set(names)].sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
}
