// Speaks just enough STOMP for one subscription. A larger page would use @stomp/stompjs.
const MAX_ORDERS = 20;
const RETRY_MILLIS = 1000;
const byId = (id) => document.getElementById(id);
const buttons = [...document.querySelectorAll("button")];

async function call(path, method = "GET") {
  const response = await fetch(path, { method });
  if (!response.ok) throw new Error(`${path} answered ${response.status}`);
  return response.text();
}

// Instances have no common order, so a lower count may come later.
function showSold(item, sold) {
  byId(item).value = Math.max(Number(byId(item).value), Number(sold));
}

function showOrder({ item, sold, takenBy }) {
  const line = document.createElement("li");
  line.textContent = `${item.name}, taken by ${takenBy}`;
  byId("orders").prepend(line);
  byId("orders").children[MAX_ORDERS]?.remove();
  showSold(item.name, sold);
}

// Orders may have been missed while there was no socket, so each connection reloads the counts.
async function subscribe(socket) {
  socket.send("SUBSCRIBE\nid:orders\ndestination:/topic/orders\n\n\0");
  for (const { value } of buttons) showSold(value, await call(`orders/${value}`));
  byId("status").textContent = `Connected to ${new URL(socket.url).host}`;
}

async function connect() {
  const socket = new WebSocket(await call("socket"), "v12.stomp");
  socket.onopen = () => socket.send("CONNECT\naccept-version:1.2\nhost:orders\n\n\0");
  socket.onclose = reconnect;
  socket.onmessage = ({ data }) => {
    if (data.startsWith("CONNECTED")) subscribe(socket).catch(() => socket.close());
    if (data.startsWith("MESSAGE")) showOrder(JSON.parse(data.slice(data.indexOf("\n\n"), -1)));
  };
}

function reconnect() {
  byId("status").textContent = "Reconnecting…";
  setTimeout(() => connect().catch(reconnect), RETRY_MILLIS);
}

for (const button of buttons) {
  button.onclick = () => {
    byId("problem").textContent = "";
    call(`orders/${button.value}`, "POST").catch((error) => {
      byId("problem").textContent = `The order failed: ${error.message}`;
    });
  };
}
connect().catch(reconnect);
