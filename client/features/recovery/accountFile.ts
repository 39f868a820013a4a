import { exportFileName } from '#shared/documents/export/formats.ts'
import type { Account } from '#shared/wire/api.ts'
import { RECOVERY_EXTENSION } from '#shared/wire/recoveryFile.ts'
import { today } from '../../lib/dates.ts'
import { recoveryFile } from '../../sync/holdings/recoveryFile.ts'

/** An account's recovery file, named after its committee and person. */
export async function accountFile(account: Account): Promise<File> {
  const name = exportFileName(`${account.committee.name} ${account.user.name} ${today()}`, RECOVERY_EXTENSION)
  return new File([await recoveryFile(account)], name)
}
