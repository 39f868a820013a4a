import type { Config } from '../lib/config.ts'
import { tr } from '../lib/locale.ts'

type Settings = Partial<Pick<Config, 'databaseUrl' | 'backupKeep'>>

/** Daily backups copy SQLite's file, so a server on PostgreSQL keeps none. */
export const dailyBackupsKept = ({ databaseUrl, backupKeep = 0 }: Settings): number =>
  databaseUrl ? 0 : backupKeep

/** Tells the operator of a server on PostgreSQL what backs it up. */
export function noBackupNotice({ databaseUrl }: Settings): string[] {
  if (!databaseUrl) return []
  return [
    tr(
      '注意：数据在 PostgreSQL 里，共拟不做每日备份，GONGNI_BACKUP_DIR 也不起作用。请定时运行 gongni backup 文件名，或用 PostgreSQL 自己的备份。',
      'Warning: on PostgreSQL, Gongni makes no daily backups, and GONGNI_BACKUP_DIR has no effect. Schedule gongni backup FILE, or use PostgreSQL’s own backups.',
    ),
  ]
}
