/** What forms have in common: a refusal is shown beside the field that it is about, in the agent's words. */
import { visible } from "../text.js";

/** Throws what formProblem takes if nothing is written in the input of that field, whose name is the API's. */
export function filledIn(field, input) {
  if (input.value.trim() === "") {
    throw Object.assign(new Error(`${field}: must not be empty`), { field });
  }
}

/**
 * Shows what went wrong, or that nothing did.
 *
 * @param form whose marks are taken away first
 * @param result an element with role="status"
 * @param problem an Error, an ApiError best; null for none
 * @param fields inputs by the name of the API's field
 */
export function formProblem(form, result, problem, fields = {}) {
  for (const input of form.querySelectorAll("[aria-invalid]")) {
    input.removeAttribute("aria-invalid");
  }
  result.classList.toggle("problem", problem !== null);
  if (problem === null) {
    result.textContent = "";
    return;
  }
  const again = problem.retryAfter > 0 ? ` Retry in ${problem.retryAfter} s.` : "";
  result.textContent = visible(problem.message) + (problem.message.endsWith(".") ? "" : ".") + again;
  // "nodes.0" is a part of the field "nodes".
  const field = problem.field === null || problem.field === undefined ? "" : problem.field.split(/[./[]/)[0];
  if (Object.hasOwn(fields, field)) {
    fields[field].setAttribute("aria-invalid", "true");
    fields[field].focus();
  }
}

/** Makes a double click, or an Enter that is held down, submit once. The agent may answer before the second click. */
export function submitOnce() {
  document.addEventListener("click", (event) => {
    const button = event.target.closest("form button");
    if (event.detail > 1 && button?.type === "submit") {
      event.preventDefault();
    }
  });
  document.addEventListener("keydown", (event) => {
    if (event.repeat && event.key === "Enter" && event.target.matches("form :is(input, button)")) {
      event.preventDefault();
    }
  });
}

/**
 * Sends a form when it is submitted, and shows the outcome. Its button is disabled meanwhile.
 *
 * @param send resolves to the text that reports success, or throws what formProblem takes
 */
export function onSubmit({ form, submit, result, fields }, send) {
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    submit.disabled = true;
    try {
      const text = await send();
      formProblem(form, result, null);
      result.textContent = text;
    } catch (problem) {
      formProblem(form, result, problem, fields);
    }
    submit.disabled = false;
  });
}
