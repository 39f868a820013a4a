import type { ReactNode } from 'react'
import { redlineOf } from '#shared/plan/compare/wordDifference.ts'
import type { Span } from '#shared/reading/reader/text.ts'
import { usePlanLang } from '../../ui/planLang.ts'

/** Where `after` differs from `before`. A deletion is an empty span. */
export function changedSpans(before: string, after: string): Span[] {
  let end = 0
  return redlineOf(before, after).flatMap(({ kind, text }) => {
    const start = end
    if (kind !== 'removed') end += text.length
    return kind === 'same' ? [] : { start, end }
  })
}

/** The sentences of a text that have marked words. `marked` is in order. */
export function MarkedSentences({ text, marked }: { text: string; marked: readonly Span[] }) {
  const lang = usePlanLang()
  const stops = [...text.matchAll(/[。！？\n]|[.!?] /gu)].map((stop) => stop.index + stop[0].length)
  let at = stops.findLast((stop) => stop < (marked[0]?.start ?? 0)) ?? 0
  const parts: ReactNode[] = at > 0 ? ['…'] : []
  for (const { start, end } of marked) {
    if (end <= Math.max(at, start)) continue
    parts.push(text.slice(at, start), <mark key={end}>{text.slice(Math.max(at, start), end)}</mark>)
    at = end
  }
  const last = stops.find((stop) => stop >= (marked.at(-1)?.end ?? Infinity)) ?? text.length
  return (
    <p className="fix-text" lang={lang}>
      {parts}
      {text.slice(at, last)}
      {last < text.length && '…'}
    </p>
  )
}
