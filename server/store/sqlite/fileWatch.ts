/** Notices that the open database is no longer the file of that name, as after a sync client has renamed a copy over it. */
import { mkdirSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { DatabaseSync } from 'node:sqlite'
import { errorMessage } from '../../lib/errors.ts'
import { bilingual } from '../../lib/locale.ts'

/** Windows lets nobody replace an open database, and its file ids are not stable on every disk. */
const identify = (file: string): string =>
  process.platform === 'win32'
    ? ''
    : [file, `${file}-wal`].map((path) => statSync(path, { bigint: true, throwIfNoEntry: false })?.ino).join()

export class FileWatch {
  private readonly sqlite: DatabaseSync
  private readonly file: string
  private readonly identity: string
  private isGone = false
  private outcome: string | null = null

  constructor(sqlite: DatabaseSync, file: string) {
    this.sqlite = sqlite
    this.file = file
    this.identity = identify(file)
  }

  /** Once true, it stays so. */
  isReplaced(): boolean {
    this.isGone ||= identify(this.file) !== this.identity
    if (this.isGone && !this.sqlite.isTransaction) this.outcome ??= this.rescue()
    return this.isGone
  }

  /** Call before a commit: it would go to a file that ends with this process (RULES W1). */
  requireInPlace(): void {
    if (!this.isReplaced()) return
    const what = bilingual(
      '数据库文件被替换或删除，已停止保存',
      'gongni.sqlite was replaced or deleted while in use, so nothing more is saved',
    )
    throw new Error(`${what}. ${this.outcome ?? ''}`)
  }

  /** Only this connection can still read what was committed. */
  private rescue(): string {
    const folder = join(dirname(this.file), 'backups')
    const copy = join(folder, `rescued-${new Date().toISOString().replaceAll(':', '')}.sqlite`)
    try {
      mkdirSync(folder, { recursive: true, mode: 0o700 })
      this.sqlite.prepare('VACUUM INTO ?').run(copy)
      // After a crash, the next start would apply the log to the other file.
      this.sqlite.exec('PRAGMA wal_checkpoint(TRUNCATE)')
      return `Stop the server and run: gongni restore "${copy}"`
    } catch (cause) {
      return `Its data could not be copied (${errorMessage(cause)}); restore the latest backup.`
    }
  }
}
