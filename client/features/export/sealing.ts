import type { Sealing } from '#shared/documents/review/stampKeys.ts'
import type { Account } from '#shared/wire/api.ts'

/** What stamps one Word file. The device keeps the account, so this works offline. */
export const newSealing = ({ committee: { stampKey } }: Account): Sealing | undefined =>
  stampKey === undefined
    ? undefined
    : { publicKey: stampKey, random: crypto.getRandomValues(new Uint8Array(32)) }
