/**
 * The packets that the agent has sent and received, on their way across the map. Each is one that the agent has reported. Only its
 * speed is made up: a real one takes less than a frame.
 */

/** How long a packet is shown, in ms. */
export const FLIGHT_MILLIS = 800;
/** How far from the middle of a member a packet leaves and lands, in pixels: it must not cover the member's status. */
const CLEAR = 18;
/** Most packets that are kept; then the oldest go. */
const MOST = 300;

/** The looks of packets. A packet has the first look whose kinds it carries, so that news outranks the ping that it rides on. */
export const PACKET_LOOKS = [
  { name: "suspicion", colour: "--suspect", sign: "?", kinds: ["suspect"] },
  { name: "verdict", colour: "--failed", sign: "!", kinds: ["failed"] },
  { name: "gossip", colour: "--c3", radius: 5, kinds: ["alive", "left", "event", "query", "answer", "write"] },
  { name: "ping", colour: "--c5", radius: 3.5, hollow: true, kinds: ["ping", "indirect_ping"] },
  { name: "ack", colour: "--c2", radius: 3.5, kinds: ["ack"] },
  { name: "other", colour: "--quiet", radius: 2, kinds: [] },
];

/**
 * Adds a packet of the stream to the flights: {peer, sent, look, leaves}. An ack leaves when the ping that it follows has landed.
 *
 * @param peer the name of the member at the other end
 * @param now of performance.now
 */
export function takePacket(flights, { sent, carries }, peer, now) {
  const look = PACKET_LOOKS.find(({ kinds }) => kinds.some((kind) => carries.includes(kind))) ?? PACKET_LOOKS.at(-1);
  const ping = carries.includes("ack") ? flights.findLast((each) => each.asks && each.peer === peer && each.sent !== sent) : undefined;
  flights.push({ peer, sent, look, asks: carries.includes("ping"), leaves: Math.max(now, (ping?.leaves ?? -Infinity) + FLIGHT_MILLIS) });
  flights.splice(0, flights.length - MOST);
}

/**
 * Draws the flights that are under way, and drops those that have landed. Returns whether any is left.
 *
 * @param view {own: the agent's place, placeOf(name), colours, calm: whether nothing may move}; a place is {x, y} or null
 */
export function drawPackets(pen, flights, now, { own, placeOf, colours, calm }) {
  flights.splice(0, flights.length, ...flights.filter(({ leaves }) => now < leaves + FLIGHT_MILLIS));
  for (const { peer, sent, look, leaves } of flights) {
    const other = placeOf(peer);
    if (own !== null && other !== null && now >= leaves) {
      const [from, to] = sent ? [own, other] : [other, own];
      drawPacket(pen, from, to, calm ? 0.5 : (now - leaves) / FLIGHT_MILLIS, look, colours);
    }
  }
  return flights.length > 0;
}

/* Each direction keeps to its own side of the straight line, so that packets which meet do not cover each other. */
function drawPacket(pen, from, to, part, look, colours) {
  const clear = Math.min(0.4, CLEAR / Math.hypot(to.x - from.x, to.y - from.y));
  const at = (along) => {
    const share = clear + along * (1 - 2 * clear);
    const aside = 0.3 * share * (1 - share);
    return [from.x + (to.x - from.x) * share + (to.y - from.y) * aside, from.y + (to.y - from.y) * share - (to.x - from.x) * aside];
  };
  pen.strokeStyle = pen.fillStyle = colours[look.colour];
  pen.lineWidth = 1.5;
  pen.globalAlpha = 0.35;
  pen.beginPath();
  for (let step = 0; step <= 8; step++) {
    pen.lineTo(...at(Math.max(0, part - (0.4 * step) / 8)));
  }
  pen.stroke();
  pen.globalAlpha = 1;
  const [x, y] = at(part);
  pen.beginPath();
  pen.arc(x, y, look.radius ?? 7, 0, 2 * Math.PI);
  pen.fillStyle = colours[look.hollow ? "--card" : look.colour];
  pen.fill();
  pen.stroke();
  if (look.sign) {
    pen.fillStyle = colours["--card"];
    pen.font = `700 11px ${colours.font}`;
    pen.textAlign = "center";
    pen.fillText(look.sign, x, y + 4);
  }
}
