/** The environment variable with a teacher's access token for Canvas or Moodle. */
export const ACCESS_TOKEN = "RAFTLAB_ACCESS_TOKEN";
