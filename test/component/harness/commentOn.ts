import { type EventId, PlanId } from '#shared/plan/ids.ts'
import { anchorOn } from '#shared/text/anchors.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { post } from '../../harness/adoption.ts'
import { backend } from './mount.ts'

/** A member comments on the first place where the plan says `quote`. */
export async function commentOn(
  plan: string,
  quote: string,
  text: string,
  suggestion?: string,
): Promise<EventId> {
  const source = passagesOfDoc((await backend().connect(plan)).doc)
  const passage = source.passages.findIndex((one) => one.text.includes(quote))
  const offset = source.passages[passage]?.text.indexOf(quote) ?? 0
  const anchor = anchorOn(source, {
    from: { passage, offset },
    to: { passage, offset: offset + quote.length },
  })
  if (anchor === null) throw new Error(`the plan does not say ${quote}`)
  return (
    await post(await backend().user('member'), PlanId.parse(plan), {
      kind: 'comment',
      anchor,
      text,
      suggestion,
    })
  ).id
}
