import { redraftItems } from '#shared/documents/review/revision.ts'
import { markDrafted } from '#shared/text/draftedSentences.ts'
import type { Redraft } from '#shared/year/summary/redraft.ts'
import { navigate } from '../../lib/router.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { proposeRevision } from '../../sync/record/proposeRevision.ts'

/** Proposes the changes as suggestions and opens the first. False if there is nothing to suggest. */
export function suggestRedraft({ doc, journal }: PlanSession, sections: readonly Redraft[]): boolean {
  const changed = sections.filter(({ isChanged }) => isChanged)
  const events = changed
    .flatMap(({ ids, revised }) => redraftItems(doc, journal.state.get(), ids, revised))
    .flatMap((item) => item.events)
  proposeRevision(journal, events)
  // Whatever becomes of the suggestions, they are not offered again.
  markDrafted(
    doc,
    changed.flatMap(({ news }) => news),
  )
  const [first] = events
  if (first) navigate(`#comment=${first.id}`, { replace: true })
  return first !== undefined
}
