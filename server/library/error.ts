/** An input that the library refuses. The message is in English, and its wording may change. */
export class GongniError extends Error {
  override readonly name = 'GongniError'
  /** More may be added. */
  readonly code: 'invalid-argument' | 'unreadable' | 'invalid-operations' | 'year-required' | 'too-many-rows'
  /** With `invalid-operations`: the wrong ones, by their place in the list. */
  readonly faults: readonly { index: number; reason: string }[]

  constructor(code: GongniError['code'], message: string, faults: GongniError['faults'] = []) {
    super(message)
    this.code = code
    this.faults = faults
  }
}
