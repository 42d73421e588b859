// js-libp2p's side of `bench/run gossipsub cpu`. CpuPeer.java describes the commands.
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { multiaddr } from '@multiformats/multiaddr';
import { start } from './libp2p.mjs';

// A node has one policy for all its topics.
const nodes = {
  signed: await start({}),
  unsigned: await start({ gossip: { globalSignaturePolicy: 'StrictNoSign' } }),
};
let sent = 0;
let received = 0;
let check = () => {};

for (const [topic, { services }] of Object.entries(nodes)) {
  services.pubsub.subscribe(topic);
  services.pubsub.addEventListener('message', ({ detail }) => {
    received += Math.sign(detail.data.length);
    check();
  });
}

const commands = {
  runtime: () => `Node.js ${process.version}`,
  addresses: () => Object.values(nodes).map((node) => node.getMultiaddrs()[0]).join(' '),

  async dial(...addresses) {
    for (const [topic, node] of Object.entries(nodes)) {
      await node.dial(multiaddr(addresses.shift()));
      while (node.services.pubsub.getMeshPeers(topic).length === 0) await sleep(50);
    }
  },

  async send(topic, bytes, count) {
    for (let i = 0; i < count; i++) {
      const data = Buffer.alloc(Number(bytes));
      data.writeUInt32BE(sent++);
      await nodes[topic].services.pubsub.publish(topic, data);
    }
  },

  async await(count) {
    await new Promise((resolve, reject) => {
      const timer = setTimeout(() => reject(new Error('messages were lost')), 60_000);
      check = () => {
        if (received >= count) resolve(clearTimeout(timer));
      };
      check();
    });
    received -= count;
  },
};

for await (const line of createInterface({ input: process.stdin })) {
  const [name, ...words] = line.split(' ');
  console.log(`= ${await commands[name](...words)}`);
}
process.exit(0);
