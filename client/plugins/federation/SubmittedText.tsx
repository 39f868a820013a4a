import { useMemo } from 'react'
import { withAdoption } from '#shared/documents/export/adoption.ts'
import { documentHtml, withImageSources } from '#shared/documents/export/html.ts'
import { dataUrl } from '#shared/plan/files/dataUrl.ts'
import type { FileContent, FileContents, FileHash } from '#shared/plan/files/file.ts'
import { prepareFile } from '#shared/plan/files/prepareFile.ts'
import { imageFiles } from '#shared/reading/render/walk.ts'
import type { SubmissionDetail } from '#shared/plugins/federation/schemas.ts'
import { routeUrl } from '#shared/wire/route.ts'
import { federationApi } from '#shared/plugins/federation/routes/federation.ts'
import { ResponseError } from '../../api/errors.ts'
import { request } from '../../api/request.ts'
import { federationWords } from './messages/federation.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import '../../features/adoption/adoption.css'

/** One at a time, to stay within the session's connection limit. A missing image keeps its alternative text. */
async function loadImages({ id, document }: SubmissionDetail): Promise<FileContents> {
  const files = new Map<FileHash, FileContent>()
  for (const image of imageFiles(document.blocks)) {
    try {
      const url = routeUrl(federationApi.image, { submission: id, image })
      files.set(image, await request(url, {}, undefined, (bytes) => prepareFile(bytes, () => image)))
    } catch (error) {
      if (!(error instanceof ResponseError && error.code === 'not-found')) throw error
    }
  }
  return files
}

export function SubmittedText({ detail }: { detail: SubmissionDetail }) {
  const words = useMessages(federationWords)
  const { data: files, error } = useServerData(`images ${detail.adoption.code}`, () => loadImages(detail))
  const document = useMemo(() => withAdoption(detail.document, detail.adoption), [detail])
  // The export's writer escapes all text, and the schema has checked the links.
  const html = useMemo(
    () => ({ __html: withImageSources(documentHtml(document), (hash) => dataUrl(files?.get(hash))) }),
    [document, files],
  )
  return (
    <>
      <ErrorNote error={error} />
      <article
        className="frozen-text"
        tabIndex={0}
        aria-label={words.tab.text}
        lang={document.lang}
        dangerouslySetInnerHTML={html}
      />
    </>
  )
}
