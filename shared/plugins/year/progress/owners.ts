import type { UserId } from '#shared/plan/ids.ts'
import { memoize } from '#shared/plan/lib/memoize.ts'
import type { Role } from '#shared/record/roles.ts'

export type PossibleOwner = {
  id: UserId
  name: string
  role: Role
  formerNames?: readonly string[] | undefined
}
/** `name` is as the text has it. `user` is null unless exactly one person fits. */
export type WorkOwner = { name: string; user: UserId | null }

const CHAIR = /^(?:(?:工[会會])?主席|(?:the)?chair(?:man|woman|person)?)$/u
const TITLE = /副?(?:老[师師]|主席|主任|委[员員]|同志|[书書][记記]|[校部科组組][长長]|[干幹]事)$/u

const normalize = (name: string): string => name.normalize('NFKC').replace(/\s/gu, '').toLowerCase()

type Index = (key: string) => PossibleOwner[] | undefined

/** Finds people by a part of their name or, if that fits nobody, of a name that they had before. */
function indexBy(roster: readonly PossibleOwner[], keyOf: (name: string) => string): Index {
  const current = Map.groupBy(roster, ({ name }) => keyOf(name))
  return (key) => {
    const found = current.get(key) ?? roster.filter((one) => one.formerNames?.map(keyOf).includes(key))
    return found.length > 0 ? found : undefined
  }
}

/** Links a name to the roster: in full (王芳), with a title (王芳老师, 王老师), or as the chair. */
export function ownerLinker(roster: readonly PossibleOwner[]): (name: string) => WorkOwner {
  const byName = indexBy(roster, normalize)
  const bySurname = indexBy(roster, (name) => normalize(name).charAt(0))
  const chairs = roster.filter(({ role }) => role === 'chair')
  return memoize((name) => {
    const full = normalize(name)
    const bare = full.replace(TITLE, '')
    const [match, other] =
      byName(full) ?? (CHAIR.test(full) ? chairs : (byName(bare) ?? bySurname(bare) ?? []))
    return { name, user: match !== undefined && other === undefined ? match.id : null }
  })
}
