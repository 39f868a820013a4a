import { Fragment, type ReactNode } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import type { SumPlace } from '#shared/questions/question.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { readingWords } from '../../../i18n/readings.ts'
import { Button } from '../../../ui/Button.tsx'
import { usePlanLang } from '../../../ui/planLang.ts'

type Props = { sums: readonly SumPlace[]; id: string; onGo: (block: BlockId) => void }

function withBoldFigures(quote: string, sums: readonly SumPlace[]): ReactNode[] {
  // Equal clauses of one line are shown once.
  const figures = [...new Map(sums.map(({ figure }) => [figure.start, figure])).values()]
  return [
    ...figures.map(({ start, end }, at) => (
      <Fragment key={start}>
        {quote.slice(figures[at - 1]?.end ?? 0, start)}
        <b>{quote.slice(start, end)}</b>
      </Fragment>
    )),
    quote.slice(figures.at(-1)?.end),
  ]
}

/** The words around the sums of one line, with the figures in bold. They lead to the text. */
export function LineWords({ sums, id, onGo }: Props): ReactNode {
  const { goTo } = useMessages(readingWords)
  const lang = usePlanLang()
  const [first] = sums
  if (first === undefined) return null
  return (
    <Button variant="bare" id={id} lang={lang} title={goTo(first.quote)} onClick={() => onGo(first.block)}>
      {[...Map.groupBy(sums, ({ quote }) => quote)].map(([quote, own], at) => (
        <Fragment key={quote}>
          {at > 0 && ' … '}
          {withBoldFigures(quote, own)}
        </Fragment>
      ))}
    </Button>
  )
}
