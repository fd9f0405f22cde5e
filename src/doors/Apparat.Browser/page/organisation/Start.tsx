import { DocumentInput, twoSentences, type TakeFiles } from "../by-laws/DocumentInput";
import { linkTo } from "../shell/address";
import { Shelf } from "./Shelf";
import { status } from "./store";

/** For a visitor who has not given their by-laws yet. */
export const Start = ({ onFiles }: { onFiles: TakeFiles }) => (
  <div class="start">
    <h1>Could it happen to us?</h1>
    <p class="lead">See who could take over your club, charity or co-operative under its own rules, and what would stop them.</p>
    <DocumentInput
      invitation="Drop your by-laws or constitution here"
      hint="Word, PDF, web page or text. Or a list of your board, a file of votes, or a saved copy."
      sample={twoSentences}
      hasStarters
      onFiles={onFiles}
    />
    <p class="hint">
      Nothing is uploaded. {status.isKeeping && "Your files, with any names in them, are kept on this computer until you clear them. "}
      You can also <a href={linkTo({ page: "meeting" })}>hold a meeting</a> or{" "}
      <a href={linkTo({ page: "seats" })}>count your board’s seats</a>.
    </p>
    <Shelf />
  </div>
);
