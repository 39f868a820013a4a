import { useMemo } from 'react'
import { documentHtml } from '#shared/documents/export/html.ts'
import type { RenderedDocument } from '#shared/reading/render/tree.ts'
import { useImageSources } from './useImageSources.ts'

type Props = { document: RenderedDocument; label: string; className?: string }

/** A text as it is printed, with the images of the open plan. */
export function DocumentView({ document, label, className = '' }: Props) {
  // The export's writer escapes all text, and the schema has checked the links.
  const html = useMemo(() => ({ __html: documentHtml(document) }), [document])
  return (
    <article
      ref={useImageSources(html.__html)}
      className={`frozen-text ${className}`}
      tabIndex={0}
      aria-label={label}
      lang={document.lang}
      dangerouslySetInnerHTML={html}
    />
  )
}
