"""The cases that Hearsay does not survive yet. The generators leave them out, here and in the simulator."""

from builds import ROOT

LIST = ROOT / "simulator/experiment/src/main/resources/dev/hearsay/experiment/survivable/switched-off.txt"
SWITCHED_OFF = {line.split()[0] for line in LIST.read_text().splitlines() if line.strip() and not line.startswith("#")}
