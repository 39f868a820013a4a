/**
 * Database files as a crash leaves them. A commit appends WAL frames in order, so every prefix of the WAL is a
 * possible crash. A checkpoint writes pages in any order, so every mix of old and new pages is one too.
 */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { databaseFile } from '../../server/store/sqlite/connection.ts'

/** Sizes in bytes of SQLite's WAL header, frame header and page. */
const [WAL_HEADER, FRAME_HEADER, PAGE] = [32, 24, 4096]
const FRAME = FRAME_HEADER + PAGE

export type Image = { file: Buffer; wal: Buffer }

/** Copies the folder's database files. A connection may be open. */
export function imageOf(folder: string): Image {
  const wal = `${databaseFile(folder)}-wal`
  return {
    file: readFileSync(databaseFile(folder)),
    wal: existsSync(wal) ? readFileSync(wal) : Buffer.alloc(0),
  }
}

/** Replaces the folder's content with the image. */
export function writeImage({ file, wal }: Image, folder: string): void {
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder)
  writeFileSync(databaseFile(folder), file)
  writeFileSync(`${databaseFile(folder)}-wal`, wal)
}

/** Crashes between `before` and `after`: at and inside each WAL frame. */
export function* commitCrashes(before: Image, after: Image): Generator<Image> {
  // A WAL that was reset shares no prefix with the old one.
  const isSame = after.wal.subarray(0, before.wal.byteLength).equals(before.wal)
  for (
    let at = isSame ? before.wal.byteLength : 0;
    at <= after.wal.byteLength;
    at += at < WAL_HEADER ? WAL_HEADER : FRAME
  )
    for (const end of [at, at + FRAME_HEADER / 2, at + FRAME_HEADER + PAGE / 2])
      if (end <= after.wal.byteLength) yield { file: before.file, wal: after.wal.subarray(0, end) }
}

/** A crash during the checkpoint from `before` to `after`. `has` says which pages were written. */
export function checkpointCrash(before: Image, after: Buffer, has: (page: number) => boolean): Image {
  const pages = Math.ceil(after.byteLength / PAGE)
  let last = before.file.byteLength / PAGE
  for (let page = 0; page < pages; page++) if (has(page)) last = Math.max(last, page + 1)
  const file = Buffer.alloc(last * PAGE)
  before.file.copy(file)
  for (let page = 0; page < pages; page++)
    if (has(page)) after.copy(file, page * PAGE, page * PAGE, (page + 1) * PAGE)
  return { file, wal: before.wal }
}
