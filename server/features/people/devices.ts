import type { UserId } from '#shared/plan/ids.ts'
import { mayInvite } from '#shared/record/permissions.ts'
import type { DeviceRow } from '#shared/wire/routes/devices.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { Session } from '../../store/people/sessions.ts'
import { actAs, anyRole, type Services } from './authorize.ts'

// Most specific first: a User-Agent also names the systems and browsers that it imitates.
const SYSTEMS = {
  HarmonyOS: /Harmony/,
  Android: /Android/,
  iPad: /iPad/,
  iPhone: /iPhone/,
  Windows: /Windows/,
  Mac: /Macintosh/,
  Linux: /Linux/,
}
const BROWSERS = {
  WeChat: /MicroMessenger/,
  QQ: /QQBrowser/,
  Edge: /Edg/,
  Firefox: /Firefox|FxiOS/,
  Chrome: /Chrome|CriOS/,
  Safari: /Safari/,
}

/** Only these fixed names are stored, never the header itself. */
export const deviceLabel = (userAgent = ''): string =>
  [SYSTEMS, BROWSERS]
    .flatMap((names) => Object.entries(names).find(([, pattern]) => pattern.test(userAgent))?.[0] ?? [])
    .join(' · ')

export async function listDevices({ store, now }: Services, by: Session, user: UserId): Promise<DeviceRow[]> {
  if (user !== by.user && !mayInvite(by.role)) throw new ApiError('not-allowed')
  if ((await store.members.find(by.committee, user)) === null) throw new ApiError('not-found')
  const devices = await store.devices.list(user, now())
  // A device that has arrived from the old address is listed by its new session.
  const arrived = (await store.moves.find('arrival', by.committee))?.used ?? {}
  return devices
    .filter(({ id }) => !(id in arrived))
    .map((device) => ({ ...device, current: device.id === by.session }))
}

export function signOutDevice(services: Services, by: Session, user: UserId, device: string): Promise<void> {
  const { store } = services
  return actAs(services, by, anyRole, async (caller, at) => {
    const devices = await listDevices(services, caller, user)
    if (!devices.some(({ id }) => id === device)) throw new ApiError('not-found')
    await store.sessions.end(device)
    // A lost device may have created a login link or a calendar subscription, or approved another device.
    await store.loginLinks.removeMadeIn(device)
    await store.joinRequests.cancelApprovalsBy(user)
    await store.calendarFeeds.removeAll(user)
    await store.journal.audit(caller, at, { kind: 'device-signed-out', user })
  })
}
