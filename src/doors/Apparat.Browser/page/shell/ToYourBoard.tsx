import { linkTo } from "./address";

/** The way from history to the visitor's own organisation. */
export const ToYourBoard = () => (
  <p class="to-your-board">
    <a class="door" href={linkTo({ page: "organisation" })}>
      Does your board have such a circle?
    </a>
  </p>
);
