import type { SourcedText } from "../engine/calls";

export const Passages = ({ of }: { of: SourcedText[] }) =>
  of.map(({ lead, text, source }) => (
    <p>
      {lead && <b>{lead} </b>}
      {text} {source && <cite>[{source}]</cite>}
    </p>
  ));
