/** The state of the GossipSub scene at one moment, from the events that the engine lists (Strangers.java). Time only moves forward. */
export class MeshPlayback {
  #events;
  #next = 0;

  constructor({ places, forger, witness, events }) {
    this.#events = events;
    this.places = places;
    this.forger = forger;
    this.witness = witness;
    /** The last event of each connection that is not closed. */
    this.links = new Map();
    /** The last opinion that each neighbor has of the forger. */
    this.opinions = new Map();
    /** The peers that have the latest valid block. */
    this.holders = new Set();
    /** The copies on their way. */
    this.copies = [];
    /** How many valid and invalid blocks have been published. */
    this.blocks = 0;
    this.forgeries = 0;
  }

  /** Applies all events up to that moment, ms. */
  seek(now) {
    while (this.#next < this.#events.length && this.#events[this.#next].at <= now) {
      this.#apply(this.#events[this.#next]);
      this.#next += 1;
    }
    this.copies = this.copies.filter(({ at, takes }) => now < at + takes);
  }

  /** How many connections that peer has. */
  connectionsOf(peer) {
    return [...this.links.values()].filter(({ a, b }) => a === peer || b === peer).length;
  }

  #apply(event) {
    if (event.kind === "link" && event.state === "closed") {
      this.links.delete(`${event.a}-${event.b}`);
    } else if (event.kind === "link") {
      this.links.set(`${event.a}-${event.b}`, event);
    } else if (event.kind === "block" && event.valid) {
      this.blocks += 1;
      this.holders = new Set([event.peer]);
    } else if (event.kind === "block") {
      this.forgeries += 1;
    } else if (event.kind === "copy") {
      this.copies.push(event);
    } else if (event.kind === "has") {
      this.holders.add(event.peer);
    } else if (event.kind === "opinion") {
      this.opinions.set(event.peer, event);
    }
  }
}
