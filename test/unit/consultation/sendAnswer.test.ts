import { describe, expect, test } from 'vitest'
import { sendAnswer } from '../../../client/features/consultation/sendAnswer.ts'
import { reviewRecord } from '#shared/documents/lastLook/lastLook.ts'
import type { CommentDecision } from '#shared/record/consultation.ts'
import { basedOn } from '#shared/text/merge/applying/wording.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { anchorAt, docWith, textAt } from '../comments/text.ts'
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

test('[J15] 不采纳 takes back two wordings of which one replaced the other', async () => {
  const { target, text } = await withSuggestions()
  const { doc, journal } = target
  const ids: string[] = []
  const chosen = (from = 0) => journal.threads.get().filter(({ id }) => ids.slice(from).includes(id))
  for (const [quote, suggestion] of Object.entries({ '120人': '260人', '260人': '330人' })) {
    ids.push(
      journal.propose({ kind: 'comment', ...basedOn(doc, anchorAt(doc, quote)), text: '', suggestion }),
    )
    await sendAnswer(target, chosen(-1), { decision: 'accepted', text: '' }, [])
  }
  expect(text()).toContain('330人')
  await sendAnswer(target, chosen(), { decision: 'rejected', text: '再议' }, [])
  expect(text()).toBe(TEXT)
})

describe.each([
  ['with its base', true],
  ['of an earlier release or a program', false],
])('[J15] a suggestion %s', (_, hasBase) => {
  /** 1500元 → 1800元 has been accepted. */
  async function accepted() {
    const { chair, plan } = await new TestApp().committee()
    const device = new Device(chair)
    device.offline = true
    const { journal } = await device.open(plan)
    const doc = docWith('慰问经费1500元，由工会支出。')
    const anchor = anchorAt(doc, '1500元')
    const place = hasBase ? basedOn(doc, anchor) : { anchor }
    const thread = journal.propose({ kind: 'comment', ...place, text: '', suggestion: '1800元' })
    const answer = (decision: CommentDecision) =>
      sendAnswer({ doc, journal }, journal.threads.get(), { decision, text: '理由' }, [])
    await answer('accepted')
    const words = textAt(doc, 0)
    return {
      answer,
      reopen: () => journal.propose({ kind: 'reopen', thread }),
      retype: (old: string, typed: string) => {
        const at = words.toJSON().indexOf(old)
        words.delete(at, old.length)
        words.insert(at, typed)
      },
      /** The text, and what the last look says of it. */
      seen: () => [
        passagesOfDoc(doc).passages[0]?.text,
        ...reviewRecord(doc, journal.state.get(), 0).disagreements.map(({ text }) => text),
      ],
    }
  }

  test('is taken back when it is declined, without a colleague’s other edits, and can be accepted again', async () => {
    const { answer, reopen, retype, seen } = await accepted()
    retype('工会', '学校')
    expect(seen()).toEqual(['慰问经费1800元，由学校支出。'])
    await answer('rejected')
    expect(seen()).toEqual(['慰问经费1500元，由学校支出。'])
    await answer('accepted')
    expect(seen()).toEqual(['慰问经费1800元，由学校支出。'])
    reopen()
    await answer('rejected')
    retype('1500', '1600')
    expect(seen()).toEqual(['慰问经费1600元，由学校支出。'])
  })

  test('that was edited since stays, and the last look says so until the text agrees', async () => {
    const { answer, retype, seen } = await accepted()
    retype('1800', '2000')
    expect(seen()).toEqual(['慰问经费2000元，由工会支出。', 'lacks'])
    await answer('rejected')
    expect(seen()).toEqual(['慰问经费2000元，由工会支出。', 'not-restored'])
    retype('2000', '1800')
    expect(seen()).toEqual(['慰问经费1800元，由工会支出。', 'has'])
    retype('1800', '1500')
    expect(seen()).toEqual(['慰问经费1500元，由工会支出。'])
    await answer('accepted')
    expect(seen()).toEqual(['慰问经费1800元，由工会支出。'])
    await answer('partly-accepted')
    expect(seen()).toEqual(['慰问经费1800元，由工会支出。', 'has'])
  })
})
