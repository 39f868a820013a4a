import { setTimeout } from 'node:timers/promises'
import * as Y from 'yjs'
import type { PlanId } from '#shared/plan/ids.ts'
import { BODY } from '#shared/text/schema.ts'
import { paragraphOf, RawClient } from './rawClient.ts'
import type { Person } from './relayProcess.ts'

const TYPING_INTERVAL_MS = 150
const RECONNECT_MS = 250
const WORDS_PER_PARAGRAPH = 5

type Options = {
  name: string
  via: string
  /** If false it starts empty after each disconnection, so resending cannot hide a lost edit. */
  keepsDoc: boolean
}

/** Types numbered words until it is stopped, and reconnects as a page does. */
export class Writer {
  /** The words that must be in the text: all of them if it keeps its document, otherwise the acknowledged ones. */
  readonly promised: string[] = []
  readonly refusals: string[] = []
  acks = 0
  client: RawClient
  private readonly connect: (doc: Y.Doc) => RawClient
  private readonly options: Options
  private readonly running: Promise<void>
  private text = new Y.XmlText()
  private words = 0
  private state: 'typing' | 'finishing' | 'closed' = 'typing'

  constructor(person: Person, plan: PlanId, options: Options) {
    this.options = options
    this.connect = (doc) => new RawClient(person, plan, { via: options.via, origin: options.via, doc })
    this.client = this.connect(new Y.Doc())
    this.running = this.run()
  }

  /** Stops typing, and resolves once it is connected and saved. */
  finish(): Promise<void> {
    this.state = 'finishing'
    return this.running
  }

  close(): void {
    this.state = 'closed'
    this.client.close()
  }

  private async run(): Promise<void> {
    for (;;) {
      while (await this.isSaved()) {
        if (this.state !== 'typing') return
        const word = this.type()
        const isSaved = await this.isSaved()
        if (isSaved) this.acks += 1
        if (isSaved || this.options.keepsDoc) this.promised.push(word)
        await setTimeout(TYPING_INTERVAL_MS)
      }
      this.client.close()
      await setTimeout(RECONNECT_MS)
      if (this.state === 'closed') return
      this.client = this.connect(this.options.keepsDoc ? this.client.doc : new Y.Doc())
    }
  }

  /** False if the connection closes first. */
  private async isSaved(): Promise<boolean> {
    const { client } = this
    await client.until(() => client.closed !== null || (client.synced && client.acked === client.sent))
    this.refusals.push(...client.refused.splice(0).map(({ code }) => code))
    return client.closed === null
  }

  /** A new paragraph is validated in a worker, and typing on the fast path. */
  private type(): string {
    const { doc } = this.client
    const word = `〔${this.options.name}.${(this.words += 1)}〕`
    if (this.text.doc === doc && this.words % WORDS_PER_PARAGRAPH !== 0)
      this.text.insert(this.text.length, word)
    else {
      const paragraph = paragraphOf(word)
      doc.getXmlFragment(BODY).push([paragraph])
      this.text = paragraph.get(0) as Y.XmlText
    }
    return word
  }
}
