/** A script with a member's token, which changes the plan's one goal through the operations route. */
import type { TypedPlan } from '#shared/wire/routes/typedPlan.ts'
import type { OperationsBody } from '#shared/wire/routes/operations.ts'
import type { Context } from './context.ts'
import type { Committee } from './committee.ts'
import type { Server } from './server.ts'

/** `word` occurs only in this request. `status` stays null while no answer has come. */
export type Call = {
  body: OperationsBody
  word: string
  epoch: string
  status: number | null
  pending: number
}

export class Program {
  /** What it read last. A restore revokes tokens, so neither a reading nor a request outlives its epoch. */
  reading: (TypedPlan & { epoch: string }) | null = null
  calls: Call[] = []
  private readonly world: Context & { server: Server; committee: Committee }

  constructor(world: Program['world']) {
    this.world = world
  }

  read(): void {
    const { epoch } = this.world.server
    this.request('/plan', {}, epoch, async (response) => {
      if (response.ok) this.reading = { ...((await response.json()) as TypedPlan), epoch }
    })
  }

  /** Sends a request, or sends it again. A deaf program loses the answer. */
  send(call: Call, isDeaf: boolean): void {
    call.pending += 1
    this.request(
      '/operations',
      { method: 'POST', body: JSON.stringify(call.body) },
      call.epoch,
      ({ status }) => {
        this.world.log(`the request for ${call.word} gets ${status}`)
        // A fault of the server leaves the outcome open.
        if (isDeaf || status >= 500) return
        call.pending -= 1
        if (call.status !== 200) call.status = status
      },
    )
  }

  private request(
    path: string,
    init: RequestInit,
    epoch: string,
    onAnswer: (response: Response) => unknown,
  ): void {
    const { clock, random, settings, server, committee } = this.world
    const headers = { authorization: `Bearer ${committee.token}` }
    clock.after(random.duration(1, settings.latency.network), () => {
      if (server.epoch !== epoch) return
      void server
        .answer(`/api/plans/${committee.plan}${path}`, { ...init, headers }, '')
        .then((response) => response && onAnswer(response))
    })
  }
}
