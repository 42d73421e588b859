import js from "@eslint/js";
import globals from "globals";

const pages = ["**/src/main/resources/**"];

export default [
  js.configs.recommended,
  // Scripts without an extension are linted when they are named.
  { files: ["**/!(*.*)"] },
  { files: pages, languageOptions: { globals: { ...globals.browser, ...globals.worker } } },
  { ignores: pages, languageOptions: { globals: globals.node } },
];
