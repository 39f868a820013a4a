import './nodeGlobals.ts'
import { textWithTables } from '#shared/reading/inputs/formats/delimited.ts'
import { readInput } from '#shared/reading/inputs/formats/readInput.ts'
import { readParts } from '#shared/writing/import/readParts.ts'
import { newBlockId } from '../../editor/schema/ids.ts'
import type { ImportSource, SourceReadResult } from './readImportSource.ts'

const post = (message: SourceReadResult | 'opened'): void => self.postMessage(message, { transfer: [] })

async function read(source: ImportSource): Promise<SourceReadResult> {
  const file =
    source.kind === 'text'
      ? textWithTables(source.text)
      : await readInput(source.bytes, source.file, TextDecoder)
  if (!file.ok) return file
  post('opened')
  return {
    ok: true,
    read: readParts(file.document, newBlockId, source.withoutClutter),
    planTag: file.document.planTag,
  }
}

/** The worker side of readImportSource.ts. */
self.addEventListener('message', ({ data }: MessageEvent<ImportSource>) => {
  read(data).then(post, (cause: unknown) => {
    console.error('reading an import failed', cause)
    post({ ok: false, why: 'failed' })
  })
})
