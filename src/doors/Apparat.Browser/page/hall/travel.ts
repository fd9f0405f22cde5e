import { prefersStillness } from "./parts";

/** Flies a copy of a card's portrait to its post. The style sheet lets the post change when it lands. */
export function travel(portrait: Element, post: Element) {
  if (prefersStillness()) return;
  const [from, to] = [portrait.getBoundingClientRect(), post.getBoundingClientRect()];
  const copy = portrait.cloneNode(true) as SVGElement;
  copy.classList.add("travelling");
  Object.assign(copy.style, { left: `${from.x}px`, top: `${from.y}px`, width: `${from.width}px`, height: `${from.height}px` });
  portrait.closest("main")!.append(copy);
  const [right, down] = [to.x - from.x + (to.height - from.width) / 2, to.y - from.y + (to.height - from.height) / 2];
  const path = [
    { translate: "0 0", scale: 1 },
    { translate: `${right * 0.45}px ${down * 0.65}px`, scale: 1.5 },
    { translate: `${right}px ${down}px`, scale: to.height / from.height },
  ];
  copy.animate(path, { duration: 480, easing: "ease-in-out", fill: "forwards" }).onfinish = () => copy.remove();
}
