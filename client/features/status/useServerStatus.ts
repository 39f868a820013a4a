import type { SWRResponse } from 'swr'
import { serverApi, type ServerStatus } from '#shared/wire/routes/server.ts'
import { call } from '../../api/call.ts'
import { noteMove } from '../../api/heardOfMove.ts'
import { useServerData } from '../../ui/useServerData.ts'

/** The server counts a device's clock for an hour. */
const REFRESH_MS = 15 * 60_000

type Status = ServerStatus & { deviceNow: number }

async function load(): Promise<Status> {
  const deviceNow = Date.now()
  return { ...noteMove(await call(serverApi.status, { query: { clock: deviceNow } })), deviceNow }
}

/** The server's clock and backups. Asking also tells the server this device's time. */
export const useServerStatus = (user: string | undefined): SWRResponse<Status, unknown> =>
  useServerData(`server ${user}`, load, { refreshInterval: REFRESH_MS, revalidateOnFocus: true })
