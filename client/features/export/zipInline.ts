import { zipSync } from 'fflate'

/**
 * Replaces write-excel-file's zip step (see vite.config.ts). That one compresses large sheets in `blob:` workers,
 * which our content security policy blocks.
 */
export default async function zipInline(files: Record<string, Uint8Array>): Promise<ArrayBufferLike> {
  return zipSync(files).buffer
}
