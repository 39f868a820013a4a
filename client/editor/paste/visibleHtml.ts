import { isHidden } from '#shared/reading/inputs/html/visible.ts'

const PROSEMIRROR_MARKER = 'data-pm-slice'

/** Whether HTML was copied out of our own editor. */
export const isOwnHtml = (html: string): boolean => html.includes(PROSEMIRROR_MARKER)

/** Removes hidden content. The result must still be parsed through the schema. */
export function visibleHtml(html: string): string {
  if (isOwnHtml(html)) return html
  const { body } = new DOMParser().parseFromString(html, 'text/html')
  for (const element of body.querySelectorAll('*')) if (isHidden(element)) element.remove()
  return body.innerHTML
}

/** The most table cells in one paste. A year's schedule has a few hundred. */
export const MAX_PASTED_CELLS = 5_000
