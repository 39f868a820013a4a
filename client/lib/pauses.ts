/** Pauses that exist for people's eyes or the server's load, in milliseconds. */
const DEFAULTS = {
  /** Before a better save status is shown, so that it does not flicker while typing. */
  betterStatus: 900,
  /** Before a dialog closes after copying. */
  closeAfterCopy: 1_200,
  /** Between the chair's polls for requests to join. */
  requestPoll: 4_000,
}

export type Pauses = typeof DEFAULTS

/** Browser tests set shorter ones before the page loads. */
export const PAUSES: Pauses = { ...DEFAULTS, ...(globalThis as { gongniPauses?: Pauses }).gongniPauses }
