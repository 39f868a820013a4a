import type { Me } from '#shared/wire/api.ts'
import { navigate } from '../../lib/router.ts'
import { createPlan } from '../../sync/plans/createPlan.ts'
import { readTemplate } from '../reuse/templates/templates.ts'
import type { TemplateName } from '../reuse/templates/types.ts'

/** Creates a plan from a built-in template and opens it. */
export async function openTemplate(me: Me, name: TemplateName): Promise<void> {
  const { front, blocks } = readTemplate(name)
  const { plan } = await createPlan(me, { ...front, fields: 'annex' }, blocks)
  navigate(`/plan/${plan}`)
}
