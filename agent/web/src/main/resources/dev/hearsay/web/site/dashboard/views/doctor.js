/** What is wrong with any member, on request. Each member knows only its own conditions, so the agent has to ask them all. */
import { el } from "../common/dom.js";
import { clock, counted } from "../format.js";
import { conditionText } from "../strip.js";
import { shown, visible } from "../text.js";
import { onSubmit } from "./form.js";
import { memberLink } from "./lines.js";
import { card, writes } from "./parts.js";

/** Makes the card. */
export function doctorCard(api) {
  const submit = el("button", { id: "doctor-submit" }, "Check all members");
  const form = writes(el("form", { class: "end" }, submit));
  const result = el("p", { id: "doctor-result", role: "status" }, "Each member knows only its own. ", el("code", {}, "hearsay doctor"), " asks them all.");
  const findings = el("div", { id: "doctor-findings" });
  onSubmit({ form, submit, result }, async () => {
    findings.replaceChildren();
    result.textContent = "Asking the members …";
    const report = await api.send("POST", "/v1/doctor");
    findings.replaceChildren(...lines(report).map((line) => el("p", {}, line)));
    return `${counted(report.answered, "member")} answered at ${clock(Date.now())}. ${report.healthy ? "No problem was found." : "These problems were found:"}`;
  });
  return card("doctor-title", "Conditions", form, result, findings);
}

function lines({ conditions, differences, unanswered }) {
  const holders = (values) => Object.entries(values).map(([value, members]) => `${value} at ${members.join(", ")}`).join("; ");
  return [
    ...conditions.map((each) => [...(each.member === "" ? [] : [memberLink(each.member), " reports "]), ...conditionText(each)]),
    ...Object.entries(differences).map(([setting, values]) => [`Members differ in ${visible(setting)}: `, shown(holders(values), 300)]),
    ...unanswered.map(({ member, reason }) => [memberLink(member), ` did not answer: ${visible(reason)}`]),
  ];
}
