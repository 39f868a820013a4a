import {
  SETTINGS_API,
  type SettingsBody,
  type SettingsChange,
  settingsRestore,
  SettingsResult,
  SettingsStatus,
} from '#shared/plugins/office/settings.ts'
import { NetworkError } from '../../../api/errors.ts'
import { linkSecret } from '../../../lib/router.ts'
import type { RestoreSource } from '../restore/restoreSource.ts'

/** The secret is the address's fragment. There is no timeout, because a backup may take minutes. */
async function ask(path: string, init?: RequestInit): Promise<unknown> {
  const headers = { authorization: `Bearer ${linkSecret()}` }
  const response = await fetch(SETTINGS_API + path, { ...init, headers }).catch((cause: unknown) => {
    throw new NetworkError('no response', { cause })
  })
  if (!response.ok) throw new NetworkError(`status ${response.status}`)
  return response.json()
}

const post = (path: string, body: object): Promise<unknown> =>
  ask(path, { method: 'POST', body: JSON.stringify(body) })

export const loadSettings = async (): Promise<SettingsStatus> => SettingsStatus.parse(await ask(''))

export const changeSettings = async <Name extends SettingsChange>(
  name: Name,
  body: SettingsBody<Name>,
): Promise<SettingsResult> => SettingsResult.parse(await post(`/${name}`, body))

export const settingsRestoreSource: RestoreSource = {
  list: async (folder) => settingsRestore.list.response.parse(await post('/restore/list', { folder })),
  check: async (choice) => settingsRestore.check.response.parse(await post('/restore/check', choice)),
  restore: async (request) => settingsRestore.restore.response.parse(await post('/restore/restore', request)),
}
