/** Some browsers deliver the Enter that ended a composition up to this much later. */
const AFTER_MS = 100
let ended = Number.NEGATIVE_INFINITY

addEventListener(
  'compositionend',
  (event) => {
    ended = event.timeStamp
  },
  true,
)

/** Whether a key belongs to an input method: such a key never reaches a menu or a shortcut (RULES T6). */
export const isImeKey = (event: KeyboardEvent): boolean =>
  event.isComposing || event.keyCode === 229 || event.timeStamp - ended < AFTER_MS
