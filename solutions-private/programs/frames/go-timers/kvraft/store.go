package kvraft

type MemoryStore struct {
	Data map[string]string
}

func NewMemoryStore() *MemoryStore {
	return &MemoryStore{Data: make(map[string]string)}
}

func (s *MemoryStore) Apply(request CommandRequest) CommandResponse {
	switch request.Op {
	case OpPut:
		s.Data[request.Key] = request.Value
	case OpAppend:
		s.Data[request.Key] += request.Value
	case OpGet:
		value, ok := s.Data[request.Key]
		if !ok {
			return CommandResponse{Err: ErrNoKey}
		}
		return CommandResponse{Err: OK, Value: value}
	}
	return CommandResponse{Err: OK}
}
