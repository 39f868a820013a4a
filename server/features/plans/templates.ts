import { mayCreatePlan, mayDeletePlan, mayInvite } from '#shared/record/permissions.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { Session } from '../../store/people/sessions.ts'
import type { Template } from '../../store/templates/templates.ts'
import { actAs, type Services } from '../people/authorize.ts'
import { isSameName, requireName } from '../people/names.ts'

export const mayDeleteTemplate = ({ committee, role, user }: Session, template: Template): boolean =>
  template.committee === committee && mayDeletePlan(role, template.createdBy === user, 'draft')

/** Idempotent for the same name and content, so a retry is safe. */
export function saveTemplate(
  services: Services,
  by: Session,
  givenName: string,
  content: string,
): Promise<Template> {
  const { templates } = services.store
  const name = requireName(givenName)
  return actAs(services, by, mayCreatePlan, async ({ committee, user }, at) => {
    const existing = (await templates.list(committee)).find(
      (one) => one.committee === committee && isSameName(one.name, name),
    )
    if (!existing) return templates.add({ committee, name, createdBy: user, createdAt: at }, content)
    if ((await templates.content(committee, existing.id)) !== content) throw new ApiError('conflict')
    return existing
  })
}

export function deleteTemplate(services: Services, by: Session, id: string): Promise<void> {
  const { templates } = services.store
  return actAs(services, by, mayCreatePlan, async (caller) => {
    const template = (await templates.list(caller.committee)).find((one) => one.id === id)
    if (!template) throw new ApiError('not-found')
    if (!mayDeleteTemplate(caller, template)) throw new ApiError('not-allowed')
    await templates.remove(id)
  })
}

export function shareTemplate(services: Services, by: Session, id: string, shared: boolean): Promise<void> {
  const { templates } = services.store
  return actAs(services, by, mayInvite, async ({ committee }) => {
    const template = (await templates.list(committee)).find((one) => one.id === id)
    if (template?.committee !== committee) throw new ApiError('not-found')
    await templates.setShared(id, shared)
  })
}
