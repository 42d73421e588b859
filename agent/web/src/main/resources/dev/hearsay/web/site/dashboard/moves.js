/** Compares the partition maps that the agent computes, and lays them out on a ring. */

/** Most changes that are kept. */
const MOST_CHANGES = 6;

/** The latest answer of GET /v1/partitions, and how it differs from the map before. */
export class Moves {
  map = null;
  /** The owner's name by partition; null if no member takes part. */
  owners = [];
  /** The same before the latest change. */
  before = [];
  /** Newest first: {at, moved, added, removed}. */
  changes = [];

  /** Takes an answer for the same settings as the earlier ones. Returns the change, or null if there is none. */
  take(map, at) {
    const earlier = this.map;
    this.map = map;
    if (earlier?.version === map.version) {
      return null;
    }
    const owners = map.partitions.map(([owner]) => map.members[owner]?.name ?? null);
    this.before = earlier === null ? owners : this.owners;
    this.owners = owners;
    if (earlier === null) {
      return null;
    }
    const moved = owners.filter((owner, partition) => owner !== this.before[partition]).length;
    const change = { at, moved, added: onlyIn(map, earlier), removed: onlyIn(earlier, map) };
    this.changes = [change, ...this.changes].slice(0, MOST_CHANGES);
    return change;
  }

  /** {name, owns, holds, gained, lost} for each member, and for those that the latest change removed. */
  shares() {
    const removed = (this.changes[0]?.removed ?? []).map((name) => ({ name, owns: 0, holds: 0 }));
    const shares = new Map([...this.map.members, ...removed].map((share) => [share.name, { ...share, gained: 0, lost: 0 }]));
    this.owners.forEach((owner, partition) => {
      const former = this.before[partition];
      if (owner !== former && owner !== null) {
        shares.get(owner).gained++;
      }
      if (owner !== former && former !== null) {
        shares.get(former).lost++;
      }
    });
    return [...shares.values()];
  }

  /** The partitions in the order of the ring: by number, or by owner with what it gained last. */
  order(byOwner) {
    const order = [...this.owners.keys()];
    const source = (partition) => (this.before[partition] === this.owners[partition] ? "" : this.before[partition]);
    return byOwner ? order.sort((a, b) => compare(this.owners[a], this.owners[b]) || compare(source(a), source(b))) : order;
  }

  /** Joins neighbours with the same owner and former owner: [{owner, former, from, to}], in positions of the order. */
  runs(order) {
    const runs = [];
    order.forEach((partition, position) => {
      const [owner, former, last] = [this.owners[partition], this.before[partition], runs.at(-1)];
      if (last?.owner === owner && last.former === former) {
        last.to++;
      } else {
        runs.push({ owner, former, from: position, to: position + 1 });
      }
    });
    return runs;
  }
}

function onlyIn(map, other) {
  const names = new Set(other.members.map((member) => member.name));
  return map.members.map((member) => member.name).filter((name) => !names.has(name));
}

function compare(a, b) {
  return (a > b) - (a < b);
}
