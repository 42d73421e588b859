// Runs js-libp2p nodes for JsLibp2p.java. Each line of input is a command in JSON, and gets one line of output.
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { generateKeyPair, privateKeyToProtobuf, publicKeyToProtobuf } from '@libp2p/crypto/keys';
import { multiaddr } from '@multiformats/multiaddr';
import { start } from './libp2p.mjs';

const nodes = new Map();
const received = new Map();

async function readAll(stream) {
  const parts = [];
  for await (const part of stream) parts.push(part.subarray());
  return Buffer.concat(parts);
}

const commands = {
  async key(_, { key }) {
    const pair = await generateKeyPair(key);
    return {
      privateKey: Buffer.from(privateKeyToProtobuf(pair)).toString('base64'),
      publicKey: Buffer.from(publicKeyToProtobuf(pair.publicKey)).toString('base64'),
    };
  },

  async start(_, options) {
    const node = await start(options);
    const address = `${node.getMultiaddrs()[0]}`;
    const messages = [];
    nodes.set(address, node);
    received.set(node, messages);
    node.services.pubsub.addEventListener('message', ({ detail }) => {
      messages.push(`${detail.from ?? 'nobody'} ${createHash('sha256').update(detail.data).digest('hex')}`);
    });
    return address;
  },

  stop: (node) => node.stop(),
  dial: (node, { address }) => node.dial(multiaddr(address)).then(() => null),
  ping: (node, { address }) => node.services.ping.ping(multiaddr(address)),
  subscribe: (node, { topic }) => node.services.pubsub.subscribe(topic),
  unsubscribe: (node, { topic }) => node.services.pubsub.unsubscribe(topic),
  publish: (node, { topic, data }) => node.services.pubsub.publish(topic, Buffer.from(data, 'base64')).then(() => null),
  async burst(node, { topic, count, bytes }) {
    await Promise.all(Array.from({ length: count }, () => node.services.pubsub.publish(topic, new Uint8Array(bytes))));
  },
  heartbeat: (node) => once(node.services.pubsub, 'gossipsub:heartbeat').then(() => null),
  received: (node) => received.get(node),
  peers: (node) => node.getPeers().map(String),
  mesh: (node, { topic }) => node.services.pubsub.getMeshPeers(topic),
  subscribers: (node, { topic }) => node.services.pubsub.getSubscribers(topic).map(String),

  score: (node, { peer }) => node.services.pubsub.getScore(peer),
  async endStream(node, { reset }) {
    const [{ streams }] = node.getConnections();
    const stream = streams.find(({ direction, protocol }) => direction === 'inbound' && protocol.includes('meshsub'));
    if (reset) {
      stream.abort(new Error('reset'));
    } else {
      await stream.close();
      await stream.closeRead();
    }
  },
  serveReversed: (node, { protocol }) =>
    node.handle(protocol, async (stream) => {
      stream.send((await readAll(stream)).reverse());
      await stream.close();
    }),

  async request(node, { address, protocol, text }) {
    const stream = await node.dialProtocol(multiaddr(address), protocol);
    stream.send(Buffer.from(text));
    const [answer] = await Promise.all([readAll(stream), stream.close()]);
    return answer.toString();
  },
};

for await (const line of createInterface({ input: process.stdin })) {
  const command = JSON.parse(line);
  try {
    console.log(JSON.stringify({ result: await commands[command.name](nodes.get(command.node), command) }));
  } catch (error) {
    console.log(JSON.stringify({ error: error.stack }));
  }
}
process.exit(0);
