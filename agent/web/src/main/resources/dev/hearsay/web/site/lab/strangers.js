/** The page on which GossipSub's scoring cuts a forger out. It has the form of a step of the tour. */
import { byId } from "../common/dom.js";
import { Engine } from "../common/engine.js";
import { fillBar } from "../explain/bar.js";
import { fill, text } from "../explain/language.js";
import { Step } from "../explain/step.js";
import { strangers } from "../explain/strangers.js";

const still = matchMedia("(prefers-reduced-motion: reduce)").matches;
const step = new Step(strangers, { engine: Engine.start(), still, claim: (only) => only.take() });

fillBar();
fill(document);
document.title = text("scene.document", { title: text("strangers.title") });
byId("story").append(step.section);
step.enter();
step.prepare();
