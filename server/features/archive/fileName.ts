import { exportFileName } from '#shared/documents/export/formats.ts'

export const ARCHIVE_EXTENSION = 'gongni'

export const archiveFileName = (committee: string, at: number): string =>
  exportFileName(`${committee} ${new Date(at).toISOString().slice(0, 10)}`, ARCHIVE_EXTENSION)
