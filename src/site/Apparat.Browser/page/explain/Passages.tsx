import type { Passage } from "../engine/calls";

export const Passages = ({ of }: { of: Passage[] }) =>
  of.map(({ lead, text, source }) => (
    <p>
      {lead && <b>{lead} </b>}
      {text} {source && <cite>[{source}]</cite>}
    </p>
  ));
