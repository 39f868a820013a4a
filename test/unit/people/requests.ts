import { joinRequestApi, type JoinRequestRow } from '#shared/wire/routes/joinRequests.ts'
import { type TestApp, Visitor } from '../../harness/testApp.ts'

export async function ask(app: TestApp, body: object) {
  const visitor = new Visitor(app)
  const { token, code } = (await visitor.send('POST', '/join-requests', body)).as(joinRequestApi.ask.response)
  const poll = async (as = visitor) =>
    (await as.send('POST', '/join-requests/poll', { token })).as(joinRequestApi.poll.response).status
  return { visitor, token, code, poll }
}

export const waitingFor = async (visitor: Visitor): Promise<JoinRequestRow[]> =>
  (await visitor.send('GET', '/join-requests')).as(joinRequestApi.list.response)

export const decide = async (
  by: Visitor,
  row: JoinRequestRow | undefined,
  changes: object = {},
): Promise<string> =>
  (await by.send('PATCH', `/join-requests/${row?.id}`, { ...row, approve: true, ...changes })).said
