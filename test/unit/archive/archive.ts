import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { exportArchive } from '../../../server/store/archive/exportArchive.ts'
import { importArchive } from '../../../server/store/archive/importArchive.ts'
import type { CommitteeId } from '#shared/plan/ids.ts'
import { tempFolder } from '../../harness/tempFolder.ts'

export async function archiveOf(location: string, committee: CommitteeId): Promise<Buffer> {
  const output = new PassThrough()
  const bytes = buffer(output)
  await exportArchive({ location, committee, exportedAt: 0 }, () => output)
  return bytes
}

export function saved(bytes: Uint8Array): string {
  const path = join(tempFolder(), 'committee.gongni')
  writeFileSync(path, bytes)
  return path
}

export const importInto = (location: string, bytes: Uint8Array): ReturnType<typeof importArchive> =>
  importArchive(saved(bytes), location, Date.now())
