import { sleep, type ApplyCh, type Json, type Peer, type Persister, type RaftState, type StartResult } from "raftlab";

enum Papel {
  SEGUIDOR,
  CANDIDATO,
  LIDER,
}

interface Registro {
  mandato: number;
  orden: Json;
}

interface PeticionVoto {
  mandato: number;
  candidato: number;
  ultimoIndice: number;
  ultimoMandato: number;
}

interface RespuestaVoto {
  mandato: number;
  concedido: boolean;
}

interface PeticionReplica {
  mandato: number;
  lider: number;
  indicePrevio: number;
  mandatoPrevio: number;
  registros: Registro[];
  confirmadoLider: number;
}

interface RespuestaReplica {
  mandato: number;
  exito: boolean;
  conflictoMandato: number;
  conflictoIndice: number;
}

interface PeticionCopia {
  mandato: number;
  lider: number;
  indiceIncluido: number;
  mandatoIncluido: number;
  datos: string;
}

interface RespuestaCopia {
  mandato: number;
}

interface EstadoGuardado {
  eleccion: { mandato: number; votoPor: number };
  bitacora: { base: { indice: number; mandato: number }; registros: Registro[] };
}

const LATIDO_MS = 100;
const ESPERA_MINIMA_MS = 400;
const ESPERA_VARIABLE_MS = 400;
const NADIE = -1;

/** The log, with the index and term of the snapshot's last entry. */
class Bitacora {
  constructor(
    public baseIndice = 0,
    public baseMandato = 0,
    public registros: Registro[] = [],
  ) {}

  ultimoIndice(): number {
    return this.baseIndice + this.registros.length;
  }

  ultimoMandato(): number {
    return this.mandatoEn(this.ultimoIndice());
  }

  mandatoEn(indice: number): number {
    if (indice === this.baseIndice) return this.baseMandato;
    return this.registros[indice - this.baseIndice - 1].mandato;
  }

  ordenEn(indice: number): Json {
    return this.registros[indice - this.baseIndice - 1].orden;
  }

  agregar(registro: Registro): void {
    this.registros.push(registro);
  }

  cortarDesde(indice: number): void {
    this.registros = this.registros.slice(0, indice - this.baseIndice - 1);
  }

  desde(indice: number): Registro[] {
    return this.registros.slice(indice - this.baseIndice - 1);
  }

  compactar(indice: number, mandato: number): void {
    this.registros = this.registros.slice(indice - this.baseIndice);
    this.baseIndice = indice;
    this.baseMandato = mandato;
  }

  reemplazar(indice: number, mandato: number): void {
    this.registros = [];
    this.baseIndice = indice;
    this.baseMandato = mandato;
  }
}

/**
 * Raft in Spanish, with a loop for each peer. The election deadline doesn't advance while a server leads, so a leader that is
 * deposed after a long time starts an election immediately.
 */
export class Raft {
  private papel = Papel.SEGUIDOR;
  private mandatoActual = 0;
  private votoPor = NADIE;
  private bitacora = new Bitacora();

  private indiceConfirmado = 0;
  private ultimoAplicado = 0;

  private siguienteIndice: number[] = [];
  private indiceIgualado: number[] = [];
  private despertadores: (() => void)[] = [];

  private plazo = 0;
  private muerto = false;

  constructor(
    private readonly companeros: readonly Peer[],
    private readonly yo: number,
    private readonly persister: Persister,
    private readonly canal: ApplyCh,
  ) {
    this.recuperar();
    this.reiniciarPlazo();
    void this.vigilarEleccion();
  }

  // ---- the service's interface ----

  start(command: Json): StartResult {
    if (this.muerto || this.papel !== Papel.LIDER) return { index: -1, term: this.mandatoActual, isLeader: false };
    this.bitacora.agregar({ mandato: this.mandatoActual, orden: command });
    this.guardar();
    this.avanzarConfirmado();
    for (const despertar of this.despertadores) despertar?.();
    return { index: this.bitacora.ultimoIndice(), term: this.mandatoActual, isLeader: true };
  }

  getState(): RaftState {
    return { term: this.mandatoActual, isLeader: this.papel === Papel.LIDER };
  }

  snapshot(index: number, snapshot: string): void {
    if (this.muerto || index <= this.bitacora.baseIndice) return;
    this.bitacora.compactar(index, this.bitacora.mandatoEn(index));
    this.guardar(snapshot);
  }

  kill(): void {
    this.muerto = true;
  }

  // ---- persistence ----

  private guardar(copia?: string): void {
    const estado: EstadoGuardado = {
      eleccion: { mandato: this.mandatoActual, votoPor: this.votoPor },
      bitacora: {
        base: { indice: this.bitacora.baseIndice, mandato: this.bitacora.baseMandato },
        registros: this.bitacora.registros,
      },
    };
    const texto = JSON.stringify(estado);
    if (copia === undefined) this.persister.save(texto);
    else this.persister.save(texto, copia);
  }

  private recuperar(): void {
    const texto = this.persister.readRaftState();
    if (texto === undefined) return;
    const estado = JSON.parse(texto) as EstadoGuardado;
    this.mandatoActual = estado.eleccion.mandato;
    this.votoPor = estado.eleccion.votoPor;
    const { base, registros } = estado.bitacora;
    this.bitacora = new Bitacora(base.indice, base.mandato, registros);
    this.indiceConfirmado = base.indice;
    this.ultimoAplicado = base.indice;
  }

  // ---- elections ----

  private reiniciarPlazo(): void {
    this.plazo = Date.now() + ESPERA_MINIMA_MS + Math.random() * ESPERA_VARIABLE_MS;
  }

  private async vigilarEleccion(): Promise<void> {
    while (!this.muerto) {
      await sleep(Math.max(5, this.plazo - Date.now()));
      if (this.muerto) return;
      if (this.papel !== Papel.LIDER && Date.now() >= this.plazo) this.convocarEleccion();
    }
  }

  private convocarEleccion(): void {
    this.papel = Papel.CANDIDATO;
    this.mandatoActual++;
    this.votoPor = this.yo;
    this.guardar();
    this.reiniciarPlazo();

    const peticion: PeticionVoto = {
      mandato: this.mandatoActual,
      candidato: this.yo,
      ultimoIndice: this.bitacora.ultimoIndice(),
      ultimoMandato: this.bitacora.ultimoMandato(),
    };
    const urna = { votos: 1 };
    if (this.esMayoria(urna.votos)) this.asumirLiderazgo();
    for (let i = 0; i < this.companeros.length; i++) {
      if (i !== this.yo) void this.solicitarVoto(i, peticion, urna);
    }
  }

  private async solicitarVoto(i: number, peticion: PeticionVoto, urna: { votos: number }): Promise<void> {
    const respuesta = await this.companeros[i].call<RespuestaVoto>("Raft.pedirVoto", peticion);
    if (this.muerto || respuesta === undefined) return;
    if (respuesta.mandato > this.mandatoActual) {
      this.volverASeguidor(respuesta.mandato);
      return;
    }
    if (this.papel !== Papel.CANDIDATO || this.mandatoActual !== peticion.mandato) return;
    if (!respuesta.concedido) return;
    urna.votos++;
    if (this.esMayoria(urna.votos)) this.asumirLiderazgo();
  }

  private esMayoria(cuantos: number): boolean {
    return cuantos > this.companeros.length / 2;
  }

  private volverASeguidor(mandato: number): void {
    this.papel = Papel.SEGUIDOR;
    if (mandato > this.mandatoActual) {
      this.mandatoActual = mandato;
      this.votoPor = NADIE;
      this.guardar();
    }
  }

  private asumirLiderazgo(): void {
    this.papel = Papel.LIDER;
    this.siguienteIndice = this.companeros.map(() => this.bitacora.ultimoIndice() + 1);
    this.indiceIgualado = this.companeros.map(() => 0);
    for (let i = 0; i < this.companeros.length; i++) {
      if (i !== this.yo) void this.atender(i, this.mandatoActual);
    }
  }

  pedirVoto(peticion: PeticionVoto): RespuestaVoto {
    if (peticion.mandato < this.mandatoActual) return { mandato: this.mandatoActual, concedido: false };
    if (peticion.mandato > this.mandatoActual) this.volverASeguidor(peticion.mandato);

    const libre = this.votoPor === NADIE || this.votoPor === peticion.candidato;
    if (!libre || !this.estaAlDia(peticion)) return { mandato: this.mandatoActual, concedido: false };

    this.votoPor = peticion.candidato;
    this.guardar();
    this.reiniciarPlazo();
    return { mandato: this.mandatoActual, concedido: true };
  }

  private estaAlDia(peticion: PeticionVoto): boolean {
    const miMandato = this.bitacora.ultimoMandato();
    if (peticion.ultimoMandato !== miMandato) return peticion.ultimoMandato > miMandato;
    return peticion.ultimoIndice >= this.bitacora.ultimoIndice();
  }

  // ---- replication, the leader's side: one loop for each peer ----

  private async atender(i: number, mandato: number): Promise<void> {
    while (this.sigoSiendoLider(mandato)) {
      const llamada = this.enviarLoQueFalta(i, mandato);
      const latido = sleep(LATIDO_MS).then(() => false);
      const contestado = await Promise.race([llamada, latido]);
      if (!this.sigoSiendoLider(mandato)) return;
      if (!contestado) {
        await latido;
        continue;
      }
      const hayMas = this.siguienteIndice[i] <= this.bitacora.ultimoIndice();
      if (hayMas) await sleep(10);
      else await Promise.race([sleep(LATIDO_MS), this.trabajoNuevo(i)]);
    }
  }

  private trabajoNuevo(i: number): Promise<void> {
    return new Promise((resolve) => {
      this.despertadores[i] = resolve;
    });
  }

  private sigoSiendoLider(mandato: number): boolean {
    return !this.muerto && this.papel === Papel.LIDER && this.mandatoActual === mandato;
  }

  private enviarLoQueFalta(i: number, mandato: number): Promise<boolean> {
    if (this.siguienteIndice[i] <= this.bitacora.baseIndice) return this.enviarCopia(i, mandato);
    return this.enviarRegistros(i, mandato);
  }

  private async enviarRegistros(i: number, mandato: number): Promise<boolean> {
    const previo = this.siguienteIndice[i] - 1;
    const registros = this.bitacora.desde(previo + 1);
    const respuesta = await this.companeros[i].call<RespuestaReplica>("Raft.replicar", {
      mandato,
      lider: this.yo,
      indicePrevio: previo,
      mandatoPrevio: this.bitacora.mandatoEn(previo),
      registros,
      confirmadoLider: this.indiceConfirmado,
    } satisfies PeticionReplica);
    if (this.muerto || respuesta === undefined) return false;
    if (respuesta.mandato > this.mandatoActual) {
      this.volverASeguidor(respuesta.mandato);
      return false;
    }
    if (!this.sigoSiendoLider(mandato)) return false;

    if (respuesta.exito) {
      this.indiceIgualado[i] = Math.max(this.indiceIgualado[i], previo + registros.length);
      this.siguienteIndice[i] = Math.max(this.siguienteIndice[i], this.indiceIgualado[i] + 1);
      this.avanzarConfirmado();
    } else if (this.siguienteIndice[i] === previo + 1) {
      this.siguienteIndice[i] = Math.max(this.indiceIgualado[i] + 1, this.retroceder(respuesta));
    }
    return true;
  }

  /** Returns where the logs may agree, based on the conflict that the follower reported. */
  private retroceder({ conflictoMandato, conflictoIndice }: RespuestaReplica): number {
    if (conflictoMandato === NADIE) return conflictoIndice;
    for (let indice = this.bitacora.ultimoIndice(); indice > this.bitacora.baseIndice; indice--) {
      if (this.bitacora.mandatoEn(indice) === conflictoMandato) return indice + 1;
    }
    return conflictoIndice;
  }

  private async enviarCopia(i: number, mandato: number): Promise<boolean> {
    const indiceIncluido = this.bitacora.baseIndice;
    const respuesta = await this.companeros[i].call<RespuestaCopia>("Raft.instalarCopia", {
      mandato,
      lider: this.yo,
      indiceIncluido,
      mandatoIncluido: this.bitacora.baseMandato,
      datos: this.persister.readSnapshot() ?? "",
    } satisfies PeticionCopia);
    if (this.muerto || respuesta === undefined) return false;
    if (respuesta.mandato > this.mandatoActual) {
      this.volverASeguidor(respuesta.mandato);
      return false;
    }
    if (!this.sigoSiendoLider(mandato)) return false;
    this.indiceIgualado[i] = Math.max(this.indiceIgualado[i], indiceIncluido);
    this.siguienteIndice[i] = Math.max(this.siguienteIndice[i], indiceIncluido + 1);
    return true;
  }

  private avanzarConfirmado(): void {
    for (let n = this.bitacora.ultimoIndice(); n > this.indiceConfirmado; n--) {
      if (this.bitacora.mandatoEn(n) !== this.mandatoActual) return;
      let cuantos = 1;
      for (let i = 0; i < this.companeros.length; i++) {
        if (i !== this.yo && this.indiceIgualado[i] >= n) cuantos++;
      }
      if (this.esMayoria(cuantos)) {
        this.indiceConfirmado = n;
        this.aplicar();
        return;
      }
    }
  }

  private aplicar(): void {
    while (this.ultimoAplicado < this.indiceConfirmado) {
      this.ultimoAplicado++;
      this.canal.send({ index: this.ultimoAplicado, command: this.bitacora.ordenEn(this.ultimoAplicado) });
    }
  }

  // ---- replication, the follower's side ----

  replicar(peticion: PeticionReplica): RespuestaReplica {
    if (peticion.mandato < this.mandatoActual) return this.rechazo(NADIE, 0);
    this.volverASeguidor(peticion.mandato);
    this.reiniciarPlazo();

    const { indicePrevio, mandatoPrevio, registros } = peticion;
    if (indicePrevio > this.bitacora.ultimoIndice()) return this.rechazo(NADIE, this.bitacora.ultimoIndice() + 1);
    if (indicePrevio >= this.bitacora.baseIndice && this.bitacora.mandatoEn(indicePrevio) !== mandatoPrevio) {
      const malo = this.bitacora.mandatoEn(indicePrevio);
      let primero = indicePrevio;
      while (primero - 1 > this.bitacora.baseIndice && this.bitacora.mandatoEn(primero - 1) === malo) primero--;
      return this.rechazo(malo, primero);
    }

    let cambio = false;
    registros.forEach((registro, k) => {
      const indice = indicePrevio + 1 + k;
      if (indice <= this.bitacora.baseIndice) return;
      if (indice <= this.bitacora.ultimoIndice()) {
        if (this.bitacora.mandatoEn(indice) === registro.mandato) return;
        this.bitacora.cortarDesde(indice);
      }
      this.bitacora.agregar(registro);
      cambio = true;
    });
    if (cambio) this.guardar();

    const ultimoNuevo = indicePrevio + registros.length;
    const confirmado = Math.min(peticion.confirmadoLider, ultimoNuevo);
    if (confirmado > this.indiceConfirmado) {
      this.indiceConfirmado = confirmado;
      this.aplicar();
    }
    return { mandato: this.mandatoActual, exito: true, conflictoMandato: NADIE, conflictoIndice: 0 };
  }

  private rechazo(conflictoMandato: number, conflictoIndice: number): RespuestaReplica {
    return { mandato: this.mandatoActual, exito: false, conflictoMandato, conflictoIndice };
  }

  instalarCopia(peticion: PeticionCopia): RespuestaCopia {
    if (peticion.mandato < this.mandatoActual) return { mandato: this.mandatoActual };
    this.volverASeguidor(peticion.mandato);
    this.reiniciarPlazo();

    const { indiceIncluido, mandatoIncluido, datos } = peticion;
    if (indiceIncluido <= this.indiceConfirmado) return { mandato: this.mandatoActual };
    const conocido =
      indiceIncluido <= this.bitacora.ultimoIndice() && this.bitacora.mandatoEn(indiceIncluido) === mandatoIncluido;
    if (conocido) this.bitacora.compactar(indiceIncluido, mandatoIncluido);
    else this.bitacora.reemplazar(indiceIncluido, mandatoIncluido);
    this.indiceConfirmado = indiceIncluido;
    this.ultimoAplicado = indiceIncluido;
    this.guardar(datos);
    this.canal.send({ snapshot: datos, snapshotIndex: indiceIncluido, snapshotTerm: mandatoIncluido });
    return { mandato: this.mandatoActual };
  }
}
