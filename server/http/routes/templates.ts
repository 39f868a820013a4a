import { MAX_IMPORT_BYTES } from '#shared/plan/validation/limits.ts'
import { templateApi, type TemplateRow } from '#shared/wire/routes/templates.ts'
import type { Deps } from '../../features/deps.ts'
import { runPlanJob } from '../../features/plans/runPlanJob.ts'
import {
  deleteTemplate,
  mayDeleteTemplate,
  saveTemplate,
  shareTemplate,
} from '../../features/plans/templates.ts'
import { ApiError, malformed } from '../../lib/apiError.ts'
import { structureOf } from '../../lib/jsonStructure.ts'
import { withReadQuota } from '../../ops/limits/readQuota.ts'
import type { Session } from '../../store/people/sessions.ts'
import type { Template } from '../../store/templates/templates.ts'
import { requireDiskQuota } from '../../features/plans/diskQuota.ts'
import type { Handle } from './router.ts'

/** Arrays and objects in a template. A paragraph has about four, and a table's cell seven. */
export const MAX_CONTAINERS = 200_000

function templateRow(by: Session, template: Template): TemplateRow {
  const { id, name, createdAt } = template
  return { id, name, createdAt, shared: template.shared === 1, mayDelete: mayDeleteTemplate(by, template) }
}

export function templateRoutes(handle: Handle, deps: Deps): void {
  const { templates } = deps.store

  handle(templateApi.list, async ({ by }) => {
    const parent = await deps.store.federations.parentOf(by.committee)
    return (await templates.list(by.committee)).map((template) => ({
      ...templateRow(by, template),
      from: template.committee === parent?.id ? parent.name : undefined,
    }))
  })

  handle(templateApi.create, async ({ by, body }) => {
    const quota = requireDiskQuota(deps, by)
    const { name, content } = await body()
    const { bytes, containers } = structureOf(Buffer.from(content))
    if (bytes > MAX_IMPORT_BYTES) throw new ApiError('too-large')
    if (containers > MAX_CONTAINERS)
      throw new ApiError('too-large', { limit: { field: 'content', max: MAX_CONTAINERS, unit: 'items' } })
    // Reserving quota bounds the request bodies that can wait for a worker.
    quota.consume(content.length)
    const owner = { plan: by.committee, user: by.user }
    const fault = await runPlanJob('templateFault', owner, () => content).finally(() =>
      quota.consume(-content.length),
    )
    if (fault !== null)
      throw fault === 'too-large'
        ? new ApiError('too-large')
        : malformed('content', 'Expected a valid JSON export of this version or an earlier one')
    const template = await saveTemplate(deps, by, name, content)
    quota.consume(Buffer.byteLength(content))
    return templateRow(by, template)
  })

  handle(templateApi.get, async ({ by, params }) => {
    const content = await withReadQuota(deps, by.user, () =>
      templates.content(by.committee, params().template),
    )
    if (content === null) throw new ApiError('not-found')
    return { content }
  })

  handle(templateApi.share, async ({ by, params, body }) =>
    shareTemplate(deps, by, params().template, (await body()).shared),
  )

  handle(templateApi.remove, ({ by, params }) => deleteTemplate(deps, by, params().template))
}
