/** How a launcher finds the server that runs on its data folder. */
import { timingSafeEqual } from 'node:crypto'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { z } from 'zod'
import { Identity, SETTINGS_API } from '#shared/plugins/office/settings.ts'
import { randomId } from '../../../store/secrets.ts'
import type { Environment } from './environment.ts'

const TIMEOUT_MS = 15_000
const HANDOVER = 'GONGNI_SETTINGS_ACCESS'

/** The settings listener's port and secret, both new at each start. */
const LauncherAccess = z.object({ port: z.number().int(), secret: z.string() })
export type LauncherAccess = z.infer<typeof LauncherAccess>

const accessFile = (data: string): string => join(data, 'running.json')

export const settingsOrigin = ({ port }: LauncherAccess): string => `http://127.0.0.1:${port}`
export const settingsUrl = (access: LauncherAccess): string =>
  `${settingsOrigin(access)}/settings#${access.secret}`

export function isSecret({ secret }: LauncherAccess, text: string): boolean {
  const [given, expected] = [Buffer.from(text), Buffer.from(secret)]
  return given.length === expected.length && timingSafeEqual(given, expected)
}

/** Writes the file, for its owner only. */
export function announce(data: string, access: LauncherAccess): void {
  withdraw(data)
  writeFileSync(accessFile(data), JSON.stringify(access), { mode: 0o600 })
}

/** A server that starts again after a restore keeps its access, so that the open settings page goes on. */
export const handOver = (access: LauncherAccess): Environment => ({ [HANDOVER]: JSON.stringify(access) })

export function takeAccess(env: Environment): LauncherAccess {
  const handed = env[HANDOVER]
  // The browser that this process opens must not inherit it.
  env[HANDOVER] = ''
  return handed ? LauncherAccess.parse(JSON.parse(handed)) : { port: 0, secret: randomId() }
}

export const withdraw = (data: string): void => rmSync(accessFile(data), { force: true })

export type Running = Identity & { settingsUrl: string; stop: () => Promise<unknown> }

export async function findRunning(data: string): Promise<Running | null> {
  try {
    const access = LauncherAccess.parse(JSON.parse(readFileSync(accessFile(data), 'utf8')))
    const origin = settingsOrigin(access)
    const ask = async (path: string, init?: RequestInit): Promise<unknown> => {
      const headers = { authorization: `Bearer ${access.secret}`, origin }
      const signal = AbortSignal.timeout(TIMEOUT_MS)
      return (
        await fetch(origin + SETTINGS_API + path, { ...init, headers, signal, redirect: 'error' })
      ).json()
    }
    return {
      ...Identity.parse(await ask('')),
      settingsUrl: settingsUrl(access),
      // It may exit before it has answered.
      stop: () => ask('/stop', { method: 'POST', body: '{}' }).catch(() => undefined),
    }
  } catch {
    // No file, or one that a power cut left behind.
    return null
  }
}
