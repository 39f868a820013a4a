import type { FactChange } from '#shared/record/threads.ts'
import { messages, useMessages } from '../i18n/messages.ts'

const factWords = messages({
  'zh-Hans': {
    check: '请核对：',
    changed: (before: string, after: string) => `“${before}”改为“${after}”`,
    added: (after: string) => `多了“${after}”`,
    dropped: (before: string) => `少了“${before}”`,
    separator: '；',
  },
  en: {
    check: 'Check: ',
    changed: (before: string, after: string) => `“${before}” becomes “${after}”`,
    added: (after: string) => `“${after}” is added`,
    dropped: (before: string) => `“${before}” is dropped`,
    separator: '; ',
  },
})

/** The figures, dates, names and titles that a suggestion changes. */
export function FactChanges({ facts }: { facts: readonly FactChange[] | undefined }) {
  const words = useMessages(factWords)
  if (facts === undefined) return null
  const describe = ({ before, after }: FactChange): string =>
    before === '' ? words.added(after) : after === '' ? words.dropped(before) : words.changed(before, after)
  return (
    <p className="warning-note fact-changes">
      <strong>{words.check}</strong>
      {facts.map(describe).join(words.separator)}
    </p>
  )
}
