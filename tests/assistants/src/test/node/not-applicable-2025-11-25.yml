# What the conformance suite expects of a server of revision 2025-11-25, and does not apply to one that has only its own tools.
server:
  # The server has no prompts, resources, completions or log messages, and announces none.
  - completion-complete
  - logging-set-level
  - prompts-get-embedded-resource
  - prompts-get-simple
  - prompts-get-with-args
  - prompts-get-with-image
  - prompts-list
  - resources-list
  - resources-read-binary
  - resources-read-text
  - resources-subscribe
  - resources-templates-read
  - resources-unsubscribe
  # These call the suite's sample tools, which the server does not have.
  - elicitation-sep1034-defaults
  - elicitation-sep1330-enums
  - tools-call-audio
  - tools-call-elicitation
  - tools-call-embedded-resource
  - tools-call-error
  - tools-call-image
  - tools-call-mixed-content
  - tools-call-sampling
  - tools-call-simple-text
  - tools-call-with-logging
  - tools-call-with-progress
  # The server keeps no sessions, and answers with JSON instead of event streams.
  - server-sse-multiple-streams
