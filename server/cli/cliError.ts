import { tr } from '../lib/locale.ts'

/** An error that the operator can fix. The message is one sentence that says how. */
export class CliError extends Error {
  /** 2 for wrong words on the command line, 1 for everything else. */
  readonly code: 1 | 2
  constructor(message: string, code: 1 | 2 = 1) {
    super(message)
    this.code = code
  }
}

/** A CliError in the terminal's language. */
export const cliError = (zh: string, en: string, code?: 1 | 2): CliError => new CliError(tr(zh, en), code)
