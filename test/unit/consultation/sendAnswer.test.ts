import { expect, test } from 'vitest'
import { sendAnswer } from '../../../client/features/consultation/sendAnswer.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { anchorAt, docWith } from '../comments/text.ts'
import { Device } from '../comments/device.ts'
import { TestApp } from '../../harness/testApp.ts'

const TEXT = '新建工会20家，慰问120人次。'

/** An offline page with a plain comment and three suggestions, of which the last two are rivals. */
async function withSuggestions() {
  const { chair, plan } = await new TestApp().committee()
  const device = new Device(chair)
  device.offline = true
  const { journal } = await device.open(plan)
  const doc = docWith(TEXT)
  journal.propose({ kind: 'comment', anchor: anchorAt(doc, '慰问'), text: '包括退休职工' })
  for (const [quote, suggestion] of Object.entries({ '120': '150', '20家': '25家', 工会20家: '工会30家' }))
    journal.propose({ kind: 'comment', anchor: anchorAt(doc, quote), text: '', suggestion })
  const threads = journal.threads.get()
  return {
    target: { doc, journal },
    threads,
    text: () => passagesOfDoc(doc).passages[0]?.text,
    decisions: () => threads.map(({ id }) => journal.state.get().consultation.answers.get(id)?.decision),
  }
}

test('采纳 writes suggested wordings, and asks before recording one that no longer applies', async () => {
  const { target, threads, text, decisions } = await withSuggestions()
  const answer = { decision: 'accepted', text: '' } as const
  const stale = await sendAnswer(target, threads, answer, [])
  expect(decisions()).toEqual(['accepted', 'accepted', 'accepted', undefined])
  expect(await sendAnswer(target, stale, answer, stale)).toEqual([])
  expect(decisions().at(-1)).toBe('accepted')
  expect(text()).toBe('新建工会25家，慰问150人次。')
})

test.each(['partly-accepted', 'rejected'] as const)('%s leaves the text alone', async (decision) => {
  const { target, threads, text, decisions } = await withSuggestions()
  expect(await sendAnswer(target, threads, { decision, text: '预算已定' }, [])).toEqual([])
  expect(decisions()).toEqual(threads.map(() => decision))
  expect(text()).toBe(TEXT)
})
