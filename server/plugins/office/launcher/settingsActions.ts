import { isAbsolute } from 'node:path'
import type {
  Installation,
  SettingsBody,
  SettingsChange,
  SettingsResult,
  SettingsStatus,
} from '#shared/plugins/office/settings.ts'
import type { Deps } from '../../../features/deps.ts'
import { listChairs } from '../../../features/people/chairs.ts'
import { DEVICE_LINK_MS, issueLoginLink } from '../../../features/people/logins.ts'
import type { Restorer } from '../../../features/recovery/restorer.ts'
import { ApiError } from '../../../lib/apiError.ts'
import { typedPath } from '../../../store/backup/disk.ts'
import type { Autostart } from './autostart.ts'
import type { OfficeHttps } from './officeHttps.ts'
import type { OfficeNetwork } from './officeNetwork.ts'
import type { StoredSettings } from './storedSettings.ts'

type Changes = {
  [Name in SettingsChange]: (body: SettingsBody<Name>) => Promise<Partial<SettingsResult> | void>
}
export type SettingsActions = { status: () => Promise<SettingsStatus>; changes: Changes; restorer: Restorer }

type Parts = {
  deps: Pick<Deps, 'store' | 'ops' | 'now'>
  installation: Installation
  data: string
  /** The loopback address. It never changes with the network, so this computer stays signed in. */
  localUrl: string
  startToken: string | null
  settings: StoredSettings
  office: OfficeNetwork
  https: OfficeHttps
  autostart: Autostart
  restorer: Restorer
  stop: () => void
}

/** What the settings page shows and does. */
export function settingsActions(parts: Parts): SettingsActions {
  const { deps, installation, data, localUrl, startToken, settings, office, https, autostart, stop } = parts
  const { store, now } = deps
  const { backups } = deps.ops
  const { restorer } = parts
  return {
    restorer,
    async status() {
      const hasCommittee = await store.committees.exist()
      return {
        installation,
        home: hasCommittee || startToken === null ? localUrl : `${localUrl}/start#${startToken}`,
        isDataMissing: !hasCommittee && restorer.hasEarlierData(),
        now: now(),
        dataFolder: data,
        system: process.platform === 'win32' ? 'windows' : 'linux',
        program: process.execPath,
        office: await office.status(),
        https: https.status(),
        startsAtLogin: await autostart.isOn(),
        backup: await backups.status(),
        backupFolder: backups.directory,
        isDataReplaced: await store.maintenance.isReplaced(),
        hasCommittee,
        chairs: (await listChairs(store)).map(({ chair }) => chair),
      }
    },
    changes: {
      office: ({ on }) => office.setOpen(on),
      https: ({ on }) => https.setOn(on),
      autostart: ({ on }) => autostart.set(on),
      async backup({ folder }) {
        if (folder === undefined) return { failure: await backups.runNow() }
        const path = typedPath(folder)
        if (!isAbsolute(path)) return { failure: 'not-a-path' }
        const before = backups.directory
        const chosen = await backups.changeDirectory(path)
        // A folder that took an unverified copy is used too.
        if (chosen.failure === null || backups.directory !== before)
          await settings.save({ backupFolder: backups.directory })
        return chosen
      },
      // The same right as `gongni chair-link`, which whoever can read the data folder has.
      async login({ chair: user }) {
        const by = (await listChairs(store)).find(({ chair }) => chair.id === user)?.target
        if (by === undefined) throw new ApiError('not-found')
        const { token } = await store.transaction(() =>
          issueLoginLink(store, by, user, DEVICE_LINK_MS, now()),
        )
        return { link: `${localUrl}/login#${token}` }
      },
      // After the answer has been written.
      stop: () => Promise.resolve(void setImmediate(stop)),
    },
  }
}
