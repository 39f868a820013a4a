/** The API of the launcher's settings listener. It is internal to one version, except `Identity` and `/stop`. */
import { z } from 'zod'
import { UserId } from '#shared/plan/ids.ts'
import { BackupStatus, CopyFailure } from '#shared/wire/backups.ts'
import { HttpsOffer } from '#shared/wire/https.ts'
import {
  BackupCheck,
  BackupChoice,
  BackupSearch,
  Chair,
  FoundBackups,
  RestoreRequest,
  RestoreResult,
} from '#shared/wire/restore.ts'

export const SETTINGS_API = '/api/settings'

/** An unpacked download. */
export const Installation = z.object({ folder: z.string(), version: z.string(), builtAt: z.number() })
export type Installation = z.infer<typeof Installation>

/** What any version's launcher reads from the running server. */
export const Identity = z.object({
  installation: Installation,
  /** The address to open on this computer: the chair's one-time link until a committee exists. */
  home: z.string(),
  /** It started empty beside earlier backups. */
  isDataMissing: z.boolean().optional(),
})
export type Identity = z.infer<typeof Identity>

export const OfficeStatus = z.object({
  isOpen: z.boolean(),
  /** The likeliest first. Empty while closed or without a network. */
  addresses: z.array(z.string()),
  /** The address that colleagues were given, if it has changed since. */
  movedFrom: z.string().nullable(),
  port: z.number(),
  /** When another device last connected, since the server started. */
  visitedAt: z.number().nullable(),
})
export type OfficeStatus = z.infer<typeof OfficeStatus>

export const HttpsStatus = z.object({
  isOn: z.boolean(),
  port: z.number(),
  /** Null while it does not run, or has no address. */
  offer: HttpsOffer.nullable(),
  failure: z.enum(['port-busy', 'not-saved']).nullable(),
})
export type HttpsStatus = z.infer<typeof HttpsStatus>

export const SettingsStatus = Identity.extend({
  now: z.number(),
  dataFolder: z.string(),
  system: z.enum(['windows', 'linux']),
  /** What a firewall must allow. */
  program: z.string(),
  office: OfficeStatus,
  https: HttpsStatus,
  /** Null where the system has no such setting. */
  startsAtLogin: z.boolean().nullable(),
  backup: BackupStatus,
  /** The second copy's folder, or the local one if there is none. */
  backupFolder: z.string(),
  isDataReplaced: z.boolean(),
  hasCommittee: z.boolean(),
  chairs: z.array(Chair),
})
export type SettingsStatus = z.infer<typeof SettingsStatus>

export const SettingsFailure = z.enum([...CopyFailure.options, 'port-busy', 'not-a-path', 'not-saved'])
export type SettingsFailure = z.infer<typeof SettingsFailure>

/** The answer to every change. */
export const SettingsResult = z.object({
  failure: SettingsFailure.nullable(),
  link: z.string().optional(),
  /** The chosen folder also holds another installation's backups. */
  isShared: z.boolean().optional(),
})
export type SettingsResult = z.infer<typeof SettingsResult>

const Switch = z.object({ on: z.boolean() })

/** The body of each `POST /api/settings/NAME`. */
export const settingsChanges = {
  office: Switch,
  https: Switch,
  autostart: Switch,
  /** Without a folder, to the current one. */
  backup: z.object({ folder: z.string().max(1_000).optional() }),
  login: z.object({ chair: UserId }),
  stop: z.object({}),
}
export type SettingsChange = keyof typeof settingsChanges
export type SettingsBody<Name extends SettingsChange> = z.infer<(typeof settingsChanges)[Name]>

/** `POST /api/settings/restore/NAME`, like the first-run page's routes. */
export const settingsRestore = {
  list: { body: BackupSearch, response: FoundBackups },
  check: { body: BackupChoice, response: BackupCheck },
  restore: { body: RestoreRequest, response: RestoreResult },
}
