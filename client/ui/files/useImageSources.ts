import { type RefCallback, use, useCallback } from 'react'
import { FileHash } from '#shared/plan/files/file.ts'
import { fileWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { FilesContext } from './filesContext.ts'
import { watchFileUrl } from './watchFileUrl.ts'

/** A ref for an element filled by `blocksToHtml`, which loads its images. */
export function useImageSources(html: string): RefCallback<HTMLElement> {
  const files = use(FilesContext)
  const { unavailable } = useMessages(fileWords)
  return useCallback(
    (root) => {
      if (root === null || files === null || !html.includes('<img')) return undefined
      const stops = [...root.querySelectorAll('img')].map((image) => {
        const { alt } = image
        return watchFileUrl(files, FileHash.parse(image.dataset['file']), (src) =>
          Object.assign(image, src === null ? { alt: unavailable } : { alt, src }),
        )
      })
      return () => stops.forEach((stop) => stop())
    },
    [files, html, unavailable],
  )
}
