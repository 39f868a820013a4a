import { type CommitteeId, PlanId } from '#shared/plan/ids.ts'
import { MAX_TOKEN_NAME_LENGTH } from '#shared/record/programs.ts'
import { Role } from '#shared/record/roles.ts'
import { createApiToken, revokeApiToken } from '../features/people/apiTokens.ts'
import { ApiError } from '../lib/apiError.ts'
import type { Store } from '../store/store.ts'
import { blankPlan } from './blankPlan.ts'
import { addressOf, command, withData, cliError } from './command.ts'
import { COMMITTEE_OPTION, selectCommittee } from './selectCommittee.ts'

const HOW = 'gongni token --plan ID|new --role chair|member|delegate|reader [--name NAME]'

function explainName(cause: unknown): never {
  if (!(cause instanceof ApiError)) throw cause
  throw cliError(
    `--name 应为 1 至 ${MAX_TOKEN_NAME_LENGTH} 个字，且不能与成员同名。`,
    `--name takes 1 to ${MAX_TOKEN_NAME_LENGTH} characters, and cannot be a member’s name.`,
    2,
  )
}

/** Makes a token for an existing plan, or for a new empty one. */
function make(store: Store, where: PlanId | 'new', role: Role, chosen: CommitteeId | null, given?: string) {
  const at = Date.now()
  return store.transaction(async () => {
    const committee =
      where === 'new'
        ? (chosen ?? (await selectCommittee(store, undefined)))
        : (await store.plans.find(where))?.committee
    if (committee === undefined || (chosen !== null && committee !== chosen))
      throw cliError(
        `没有编号为 ${where} 的计划。请用地址栏里 /plan/ 后面的编号。`,
        `There is no plan ${where}. Use the id after /plan/ in the address bar.`,
      )
    const { id, user, name, token } = await createApiToken(store, committee, role, at, given).catch(
      explainName,
    )
    if (where === 'new') return { id, name, token, plan: await blankPlan(store, { committee, user, id }, at) }
    await store.apiTokens.bind(id, where)
    return { id, name, token, plan: where }
  })
}

/**
 * `token --plan ID|new --role ROLE`: a token that scripts send as `Authorization: Bearer`, printed this once
 * (RULES H8). `token list` names those that work, `token revoke ID` ends one. The server may run meanwhile.
 */
export const token = command(
  { ...COMMITTEE_OPTION, plan: { type: 'string' }, role: { type: 'string' }, name: { type: 'string' } },
  ({ config, values, positionals: [word, id = ''] }) => {
    return withData(config, async (store) => {
      const chosen = values.committee === undefined ? null : await selectCommittee(store, values.committee)
      const tokens = (await store.apiTokens.list()).filter(
        ({ committee }) => chosen === null || committee === chosen,
      )
      if (word === 'list') {
        console.log(JSON.stringify(tokens, null, 2))
        return 0
      }
      if (word === 'revoke') {
        if (!tokens.some((listed) => listed.id === id) || !(await revokeApiToken(store, id, Date.now())))
          throw cliError(
            `没有编号为 ${id} 的有效令牌。token list 列出有效的令牌。`,
            `There is no active token ${id}. See gongni token list.`,
          )
        return 0
      }
      const where = values.plan === 'new' ? 'new' : PlanId.safeParse(values.plan).data
      const role = Role.safeParse(values.role).data
      if (word !== undefined || where === undefined || role === undefined)
        throw cliError(`请写：${HOW}`, `Usage: ${HOW}`, 2)
      const made = await make(store, where, role, chosen, values.name)
      const base = await addressOf(store, config)
      const url = `${base.replace(/^http/, 'ws')}/sync/text/${made.plan}`
      const { id: token, name, plan, token: secret } = made
      console.log(
        JSON.stringify({ id: token, name, plan, role, url, api: `${base}/api`, token: secret }, null, 2),
      )
      return 0
    })
  },
)
