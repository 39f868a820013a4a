import { expect, test } from 'vitest'
import { BlockId } from '#shared/plan/ids.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { REVIEW } from '../fixtures/review.ts'
import { adopt, post, UNANIMOUS } from '../harness/adoption.ts'
import { startOffice } from '../harness/office.ts'
import { foundCommittee } from '../harness/relayProcess.ts'
import { hasWebKit, INSECURE_HOST, startWebKit } from './driver.ts'
import { join } from './member.ts'

/** Where the card with this text is, seen from its passage. Runs in the page. */
function relation([quote, text]: readonly [string, string]): string {
  const [view, mark, card] = Object.entries({ main: '', '.comment-mark': quote, '[data-card]': text }).map(
    ([selector, words]) =>
      [...document.querySelectorAll(selector)]
        .find((one) => one.textContent.includes(words))
        ?.getBoundingClientRect(),
  )
  if (!view || !mark || !card) return 'missing'
  if (mark.top < view.top || mark.bottom > view.bottom || card.bottom > innerHeight + 1) return 'out of view'
  if (card.top >= view.bottom) return 'below'
  return Math.abs(card.top - mark.top) < 12 ? 'level' : 'beside'
}

function scrollTo(quote: string): void {
  const marks = [...document.querySelectorAll('.comment-mark')]
  marks.find(({ textContent }) => textContent === quote)?.scrollIntoView({ block: 'center' })
}

test.skipIf(!hasWebKit)(
  'WebKit shows twelve comments in the margin and in a narrow window, and keys answer them',
  async () => {
    const chair = await foundCommittee(await startOffice(INSECURE_HOST))
    const plan = await chair.createPlan(SCHOOL_YEAR)
    const closesAt = Date.now() + 86_400_000
    const deadline = { date: new Date(closesAt).toISOString().slice(0, 10), closesAt }
    await post(chair, plan, { kind: 'consultation-opened', deadline })
    for (const [quote, text] of REVIEW) {
      const anchor = { block: BlockId.parse('unknown'), from: '', to: '', quote, before: '', after: '' }
      await post(chair, plan, { kind: 'comment', anchor, text })
    }
    const window = await join(await startWebKit(), (await chair.invite('member', plan)).link)
    await window.shows('.comment-margin', REVIEW[11][1])
    for (const comment of REVIEW) {
      await window.evaluate(scrollTo, comment[0])
      await expect.poll(() => window.evaluate(relation, comment)).toMatch(/level|beside/u)
    }

    await window.resize(390)
    await window.click('.section-button', '1')
    for (const comment of REVIEW) {
      await expect.poll(() => window.evaluate(relation, comment)).toBe('below')
      await window.click('[aria-label=下一条]')
    }

    await window.resize(1280)
    await window.click('.comment-margin [data-chosen=true] .remark-text')
    for (const comment of REVIEW) {
      await window.shows('article:focus', comment[1])
      await expect.poll(() => window.evaluate(relation, comment)).toBe('level')
      await window.type('\t\n')
    }
    await window.shows('.comment-stepper', '都处理完了')
    const record = async () => (await chair.request('GET', `/plans/${plan}/events`)).text()
    await expect.poll(async () => (await record()).match(/comments-answered/gu)?.length).toBe(12)
    await adopt(chair, plan, {
      tally: { ...UNANIMOUS, date: new Date(Date.now() + 14 * 3_600_000).toISOString().slice(0, 10) },
    })
    await window.shows('.plan-stage', '通过')
    await window.quit()
  },
)
