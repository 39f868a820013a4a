let segmenter: Intl.Segmenter | undefined

/** Where the words of a Chinese text start, by the runtime's dictionary. Null in Firefox 115, which has none. */
export function wordStarts(text: string): number[] | null {
  if (typeof Intl.Segmenter !== 'function') return null
  segmenter ??= new Intl.Segmenter('zh', { granularity: 'word' })
  return Array.from(segmenter.segment(text), ({ index }) => index)
}
