import './nodeGlobals.ts'
import { textWithTables } from '../../../shared/inputs/formats/delimited.ts'
import { readInput } from '../../../shared/inputs/formats/readInput.ts'
import { readParts } from '../../../shared/inputs/readFile.ts'
import { newBlockId } from '../../editor/schema/ids.ts'
import type { ImportSource, ReadImport } from './readImport.ts'

const post = (message: ReadImport | 'opened'): void => self.postMessage(message, { transfer: [] })

async function read(source: ImportSource): Promise<ReadImport> {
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

/** Reads a file or a long source text beside the page (readImport.ts). */
self.addEventListener('message', ({ data }: MessageEvent<ImportSource>) => {
  read(data).then(post, (cause: unknown) => {
    console.error('reading an import failed', cause)
    post({ ok: false, why: 'failed' })
  })
})
