/** The column names that rosters and gradebooks use, on different platforms and in different languages. */

/**
 * The column names for each meaning (`most` is the maximum grade). If a row has values in several such columns, the
 * name listed first wins.
 */
const NAMES_BY_MEANING = {
  name: `name, student, student name, full name, display name, sortable name, vollständiger name, nom complet, nom,
    nombre completo, nome completo, nome, volledige naam, naam, imię i nazwisko, fullständigt namn, namn, navn, koko nimi,
    celý název, полное имя, фио, 氏名, 姓名, last name/first name, first name/last name, surname/first name,
    first name/surname, last/first, nachname/vorname, vorname/nachname, name/vorname, nom/prénom, prénom/nom,
    apellidos/nombre, nombre/apellidos`,
  first: `first name, given name, given names, first, forename, name (first), vorname, prénom, nombre, voornaam, imię,
    förnamn, fornavn, etunimi, имя`,
  last: `last name, surname, family name, last, name (last), nachname, familienname, nom de famille, apellido, apellidos,
    cognome, sobrenome, achternaam, nazwisko, efternamn, etternavn, sukunimi, фамилия`,
  id: `id, student id, sid, sis user id, id number, identifier, roster identifier, student number, student no,
    matriculation number, user id, canvas user id, org defined id, matrikelnummer, matrikelnr, id-nummer, identifiant,
    numéro d'identification, numéro étudiant, matricule, identificador, número de id, número de identificação, matrícula,
    matricola, identificativo, codice identificativo, identificatie, studentnummer, identyfikator, идентификатор, 学籍番号,
    学号`,
  login: `login, username, sis login id, github username, email, email address, login id, student login, net id, user,
    github, github login, mail, student email, e-mail-adresse, benutzername, anmeldename, adresse de courriel, courriel,
    adresse e-mail, nom d'utilisateur, dirección de correo, dirección de correo electrónico, dirección email, correo,
    correo electrónico, nombre de usuario, usuario, indirizzo email, endereço de email, e-mailadres, gebruikersnaam,
    adres e-mail, e-postadress, e-postadresse, sähköpostiosoite, адрес электронной почты, メールアドレス`,
  section: `section, sections, section name, abschnitt, sección`,
  team: `group, groups, group name, team, team name, gruppe, gruppen, groupe, équipe, grupo, equipo, gruppo, groep, grupa,
    grupp, ryhmä, группа, グループ`,
  /** A platform's name for a submission, which a team's members share. */
  submission: `submission id, student repository name`,
  repository: `repository, repo, repository url, repo url, git url, github repo, student repository url`,
  /** The commit whose time the row has. */
  commit: `submitted commit`,
  role: `role, roles, rolle, rôle, rol`,
  dialect: `dialect`,
  status: `status, statut, estado, estatus, stato`,
  extension: `extension, extensions, extension days, extension in days, days extension, days of extension, extra days,
    extension hours, extension in hours, extra hours, extension date, extension due date, extension until, extended to,
    extended until, extended deadline, extended due date, deadline extension, verlängerung, fristverlängerung,
    verlängertes abgabeende, erweitertes abgabedatum, prolongation, date de prolongation, prórroga, proroga, uitstel`,
  /** A student's individual deadline, which applies unless an extension is later. */
  deadline: `due date, due, deadline, fälligkeitsdatum, abgabetermin`,
  submitted: `submitted, submission time, submission timestamp, submitted at, submitted on, submission date, date submitted,
    time submitted, submit time, handed in, handed in at, turned in, last modified (submission), zuletzt geändert (abgabe),
    abgegeben, abgegeben am, abgabezeit, abgabezeitpunkt, dernière modification (travail remis),
    última modificación (entrega), ultima modifica (consegna), última modificação (envio), laatst gewijzigd (inzending)`,
  grade: `grade, points awarded, bewertung, note, calificación, valutazione, nota, cijfer, beoordeling, ocena, betyg,
    karakter, arvosana, známka, оценка, 評点`,
  most: `maximum grade, points available, bestwertung, note maximale, calificación máxima, voto massimo, nota máxima,
    maximumcijfer`,
} as const;

export type Meaning = keyof typeof NAMES_BY_MEANING;

export interface Column {
  readonly index: number;
  readonly name: string;
  readonly meaning: Meaning | undefined;
}

/** The meanings of the columns that identify a student. */
export const IDENTITY: readonly Meaning[] = ["name", "first", "last", "id", "login"];

const TIMES: readonly Meaning[] = ["submitted", "extension", "deadline"];

export function isForTimes(meaning: Meaning | undefined): boolean {
  return meaning !== undefined && TIMES.includes(meaning);
}

/** Returns the letters and digits of a text, in lower case and without accents. */
export function keyOf(text: string): string {
  return text
    .normalize("NFKD")
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, "");
}

/** The meaning of a column name. The column with the lower rank takes priority. */
interface KnownColumn {
  meaning: Meaning;
  rank: number;
}

const KNOWN: ReadonlyMap<string, KnownColumn> = new Map(
  Object.entries(NAMES_BY_MEANING).flatMap(([meaning, names]) =>
    names.split(",").map((name, rank): [string, KnownColumn] => [keyOf(name), { meaning: meaning as Meaning, rank }]),
  ),
);

/** Matches a Canvas assignment, `Raft (4711)`, but not a total that ends in a year, such as `Final Score (2026)`. */
const ASSIGNMENT = /^(?!.*(?:Current|Final|Override) (?:Score|Points|Grade) )(.*)\((\d+)\)$/s;

/** Returns the name and the number of a Canvas assignment, or undefined for any other column. */
export function parseCanvasAssignment(name: string): [name: string, number: string] | undefined {
  const found = ASSIGNMENT.exec(name.replace("（", "(").replace("）", ")"));
  return found === null ? undefined : [found[1].trim(), found[2]];
}

/** Returns the remark in parentheses or brackets at the end of a column's name, such as a unit or a time zone. */
export function remarkIn(name: string): string {
  return /[([]([^()[\]]*)[)\]]$/.exec(name)?.[1].trim() ?? "";
}

/** No real column name is longer than this, and a long cell would be slow to compare. */
const NAME_CHARS_MAX = 200;

/** Matches a remark which says that a column is about someone else, as in `Email (partner)`. */
const OTHER_PERSON = /\b(partner|teammate|reviewer|reviewee|peer|tutor|ta|grader|mentor|advis[eo]r|parent)s?\b/i;

/** Looks up a column name, ignoring case, accents, punctuation and any remark in parentheses. */
export function lookUpColumnName(name: string): KnownColumn | undefined {
  if (name.length > NAME_CHARS_MAX || parseCanvasAssignment(name) !== undefined) return undefined;
  const known = KNOWN.get(keyOf(name)) ?? KNOWN.get(keyOf(name.replace(/[([].*/s, "")));
  return known && IDENTITY.includes(known.meaning) && OTHER_PERSON.test(remarkIn(name)) ? undefined : known;
}
